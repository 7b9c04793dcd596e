#!/usr/bin/env bash
# Runs the browser tests, one file per core. Those that play sound in real time, or run code against
# a time limit, have the machine to themselves.
set -uo pipefail
cd "$(dirname "$0")" || exit

alone=() together=() status=0
for file in *.test.mjs; do
  case $file in
    call*.mjs | coding.* | speech.* | transcript.*) alone+=("$file") ;;
    *) together+=("$file") ;;
  esac
done
run() { node --test --test-reporter=spec --test-timeout=600000 "$@" || status=1; }
run --test-concurrency="$(nproc)" "${together[@]}"
run --test-concurrency=1 "${alone[@]}"
exit "$status"
