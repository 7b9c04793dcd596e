#!/usr/bin/env bash
# Runs the Rust tests for tests/all.sh, and passes its arguments to each test program. Appends each
# test's result and time to the file TEST_RESULTS.
set -euo pipefail
cd "$(dirname "$0")/.."

# Two tests per core, because many wait for a timeout or an election.
export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$((2 * $(nproc)))}
# The harness reports times only with this variable. The compiler must not see it.
runner="target.'cfg(unix)'.runner = 'env RUSTC_BOOTSTRAP=1'"

# A test that needs root prints "skipped: …" and passes. Of the output of passing tests, only those
# lines are kept, with the test's name.
keep_only_skips() {
  local end='failures:$|test result:'
  sed -uE "/^successes:\$/,/^($end)/{
    /^---- /h
    /^skipped:/{G;s/\n---- (\S+) .*/ (\1)/}
    /^(skipped:|$end)/!d
  }"
}

move_times_to_results() {
  local line pattern='^(test ([^ ]+).* \.\.\. (ok|FAIL)(ED)?) <([0-9.]+)s>$'
  while IFS= read -r line; do
    if [[ $line =~ $pattern ]]; then
      line=${BASH_REMATCH[1]}
      printf '%s\t%s\t%s\n' "${BASH_REMATCH[3]}" "${BASH_REMATCH[5]}" "${BASH_REMATCH[2]}" >&3
    fi
    printf '%s\n' "$line"
  done 3>>"${TEST_RESULTS:-/dev/null}"
}

cargo test --config "$runner" --tests --no-fail-fast -- \
  -Z unstable-options --report-time --show-output "$@" | keep_only_skips | move_times_to_results
