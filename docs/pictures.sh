#!/usr/bin/env bash
# Retakes every picture of the README and the handbook, into docs/handbook/img. It builds Greenroom,
# installs the browser and the test mail server, and downloads the models once (4.3 GB).
#
#   bash docs/pictures.sh [PATTERN]    PATTERN selects pictures, as in 'class|screening'
#
#   GREENROOM_BIN    a binary to use instead of building one
#   MODELS_DIR       the data directory that keeps the models [default: target/pictures]
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/install.sh
. tests/browser/chromium.sh

require node python
install_npm tests/browser
install_pip target/smtp tests/browser/requirements.txt
install_chromium || fail "cannot install Chromium; run: $(chromium_hint)"

binary=${GREENROOM_BIN:-}
# Greenroom would read this variable as a setting.
unset GREENROOM_BIN
if [ -z "$binary" ]; then
  require rust compiler
  cargo build --locked
  binary=${CARGO_TARGET_DIR:-target}/debug/greenroom
fi

models=$(realpath -m "${MODELS_DIR:-target/pictures}")
install_model() {
  [ -f "$models/$1/model.json" ] || "$binary" --data-dir "$models" model install "$@"
}
install_model content large
install_model speech parakeet
install_model voice

CHROMIUM_BIN=$(find_chromium) GREENROOM_BIN=$binary MODELS_DIR=$models \
  node --test-reporter=spec --test-name-pattern="${1:-.}" tests/browser/readme-pictures.mjs
