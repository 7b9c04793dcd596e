#!/usr/bin/env bash
# Measures the built binary, and compares the results with thresholds.json.
#
#   bash tests/gates/run.sh behaviour    eight personas practise, and get the expected feedback
#   bash tests/gates/run.sh quality      the same, with accuracy, security cases and page size
#
# These are for an optimised build, named in GREENROOM_BIN:
#   bash tests/gates/run.sh stress       many at once, a flood, broken connections, kill -9
#   bash tests/gates/run.sh soak         some minutes at a stated load (--minutes N)
#   bash tests/gates/run.sh sizes        the binary and, with --packages FOLDER, the packages
#
# Each suite writes its report to target/gates.
set -euo pipefail
cd "$(dirname "$0")/../.."
binary="${GREENROOM_BIN:-$PWD/target/debug/greenroom}"
# Settings of this shell must not reach the nodes.
for name in $(compgen -e | grep '^GREENROOM_' || true); do unset "$name"; done
GREENROOM_BIN="$(realpath -m "$binary")" exec node tests/gates/run.mjs "$@"
