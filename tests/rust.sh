#!/usr/bin/env bash
# Runs a group of the Rust tests, and appends each test's result and time to the file TEST_RESULTS.
#
#   rust.sh first            all but those in tests/nightly.txt
#   rust.sh second           those in tests/nightly.txt
#   rust.sh default          the first tier without those in tests/slow.txt
#   rust.sh GROUP NAME...    only the tests with exactly these names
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

# Passes its arguments to each test program.
run_tests() {
  cargo test --config "$runner" --tests --no-fail-fast -- \
    -Z unstable-options --report-time --show-output "$@" | keep_only_skips | move_times_to_results
}

# A filter and --skip match a name in the same way, so each test is in exactly one tier.
mapfile -t nightly < <(grep '^[^#]' tests/nightly.txt)
mapfile -t slow < <(grep '^[^#]' tests/slow.txt)

if [ $# -gt 1 ]; then
  run_tests "${@:2}" --exact
  exit
fi
case ${1:-} in
  default) run_tests "${nightly[@]/#/--skip=}" "${slow[@]/#/--skip=}" ;;
  second) run_tests "${nightly[@]}" ;;
  first)
    # Beside other tests, its parser may not get enough CPU time within the product's time limit.
    alone=a_very_wide_list_is_imported_in_bounded_memory
    others_status=0 alone_status=0
    run_tests "${nightly[@]/#/--skip=}" "--skip=$alone" || others_status=$?
    run_tests "$alone" || alone_status=$?
    # The status of a killed run is the higher one.
    exit "$((others_status > alone_status ? others_status : alone_status))"
    ;;
  *) echo "error: name a group: default, first or second" >&2 && exit 2 ;;
esac
