#!/usr/bin/env bash
# Runs the accuracy measurements, and fails if a figure is outside tests/eval/bounds.json.
# Give it a release build. tests/eval/README.md describes the steps.
#
#   bash tests/eval/accuracy.sh BINARY [--only STEP...] [--public FOLDER]
set -euo pipefail
root=$(realpath "$(dirname "$0")/../..")
if ! [ -x "${1:-}" ]; then
  echo "error: name a built binary: bash tests/eval/accuracy.sh target/release/greenroom" >&2
  exit 2
fi

# PyTorch takes gigabytes, so it is installed only for its own step.
venv=target/eval requirements=requirements.txt
if [[ " $* " != *" --only"* || " $* " == *[\ =]"pytorch "* ]]; then
  venv=target/eval-pytorch requirements=requirements-pytorch.txt
fi
pushd "$root" >/dev/null
. tests/install.sh
install_pip "$venv" "tests/eval/$requirements"
popd >/dev/null

# Greenroom would read these as settings.
unset "${!GREENROOM_@}"
export PATH="$root/$venv/bin:$PATH"
exec python3 -u "$root/tests/eval/accuracy.py" "$@"
