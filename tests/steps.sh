# shellcheck shell=bash
# Runs a script's step_NAME functions and reports their results. The script sets `logs`, a folder,
# and `selected`, the steps to run. With `strict` set, a check that lacks a tool fails its step.
# A step can append a line for each test to the file TEST_RESULTS: ok or FAIL, the seconds and the
# name, separated by tabs.
. tests/rerun.sh

FAILURE_LINES=30
SLOWEST_TESTS=5
# A step that could check nothing exits with this code, as in Automake.
SKIPPED=77
# How tests report a check that they could not run. node:test marks those with a small hyphen.
SKIP_LINE='^ *(skipped:|﹣) '
MISSING_TOOL="$SKIP_LINE.*not installed"
logs="" strict="" selected=()

export CARGO_TERM_COLOR=never PYTHONDONTWRITEBYTECODE=1
export TEST_SEED=${TEST_SEED:-0}
export PROPTEST_RNG_SEED=$TEST_SEED
# The tests start their own nodes; settings of this shell must not reach them.
for name in $(compgen -e | grep '^GREENROOM_' || true); do unset "$name"; done

# Prints the comment at the top of a script.
usage() { sed -nE '2,/^[^#]/s/^# ?//p' "$1"; }

# Fails unless each selected step is one of these.
check_selection() {
  local step
  for step in "${selected[@]}"; do
    [[ " $* " == *" $step "* ]] || fail "unknown step '$step'; choose from: $*"
  done
}

# Whether any of these steps is selected.
wanted() {
  local step
  for step in "$@"; do
    if [[ " ${selected[*]} " == *" $step "* ]]; then return; fi
  done
  return 1
}

# The logs of earlier steps stay until `forget_run`, so that a resumed run has them all.
clear_results() {
  mkdir -p "$logs"
  : >"$logs/results"
  : >"$logs/left-out"
}

leave_out() { echo "$*" >>"$logs/left-out"; }

# lacks_tool EXIT_CODE LOG
lacks_tool() { [ "$1" = "$SKIPPED" ] || grep -qE "$MISSING_TOOL" "$2"; }

# result_of EXIT_CODE LOG
result_of() {
  if [ -n "$strict" ] && lacks_tool "$@"; then
    echo "error: this run must not skip a step, or a check that only lacks a tool" >>"$2"
    echo FAIL
    return
  fi
  case $1 in
    0) if grep -qE "$SKIP_LINE" "$2"; then echo partial; else echo ok; fi ;;
    "$SKIPPED") echo skipped ;;
    *) echo FAIL ;;
  esac
}

# ran_every_test EXIT_CODE LOG: whether a failed step has a result for each of its tests. Cargo
# reports failed tests with 101. Other codes mean that the step was interrupted.
ran_every_test() {
  if [ -n "$strict" ] && lacks_tool "$@"; then return 1; fi
  [[ $1 == 1 || $1 == 101 ]] && ! grep -qF "process didn't exit successfully" "$2"
}

# Runs the selected ones of these steps in order and records their results. Never call it in a
# condition: bash would then ignore `set -e` inside the steps.
in_order() {
  local step log started status result cpu TIMEFORMAT='%0U + %0S'
  local -x TEST_RESULTS
  for step in "$@"; do
    wanted "$step" || continue
    printf '\n== %s (%ss)\n' "$step" "$SECONDS"
    started=$SECONDS
    log=$logs/$step.log
    : >"$logs/$step.tests"
    TEST_RESULTS=$(realpath "$logs/$step.tests")

    set +e
    {
      time (set -e && "step_${step//-/_}") 2>&1 </dev/null | tee "$log"
      status=${PIPESTATUS[0]}
    } 2>"$logs/$step.cpu"
    set -e
    result=$(result_of "$status" "$log")
    cpu=$(($(grep -E '^[0-9]+ \+ [0-9]+$' "$logs/$step.cpu")))

    if [ "$result" != FAIL ]; then
      record_pass "$step"
    elif ran_every_test "$status" "$log"; then
      record_failed_tests "$step" "$TEST_RESULTS"
    fi
    printf '%-7s %-19s %5s s %6s s CPU\n' "$result" "$step" "$((SECONDS - started))" "$cpu" \
      >>"$logs/results"
    # The output of a step that runs beside another is printed only when both have ended.
    if [ "$result" = FAIL ]; then echo "$step failed; see $log" >&2; fi
  done
}

# Runs lists of steps at once, and prints the output of all but the first afterwards. A pipeline
# rather than background jobs, so that Ctrl-C stops them all.
side_by_side() {
  if [ $# = 0 ]; then return; fi
  local first others=$logs/lane-$#
  read -ra first <<<"$1"
  { side_by_side "${@:2}" >"$others"; } | in_order "${first[@]}"
  cat "$others"
}

# Ends the run if one of these steps has failed.
stop_if_failed() {
  local step
  for step in "$@"; do
    grep -qE "^FAIL +$step " "$logs/results" || continue
    leave_out "the remaining steps, because $step failed"
    finish
  done
}

print_slowest_tests() {
  local file
  for file in "$logs"/*.tests; do
    [ -s "$file" ] || continue
    printf '\n== Slowest in %s\n' "$file"
    LC_ALL=C sort -k 2,2 -rn "$file" |
      awk -F '\t' -v count="$SLOWEST_TESTS" 'NR <= count { printf "%5d s  %s\n", $2, $3 }'
  done
}

finish() {
  local step failed
  print_slowest_tests

  mapfile -t failed < <(awk '$1 == "FAIL" { print $2 }' "$logs/results")
  list_other_revisions >>"$logs/left-out"
  { grep -aHE "$SKIP_LINE" "$logs"/*.log || true; } |
    sed -E "s,^$logs/,,; s/\\.log: *(skipped:|﹣)/:/" | sort -u >>"$logs/left-out"
  if [ -s "$logs/left-out" ]; then printf '\n== Left out\n' && cat "$logs/left-out"; fi
  # A CI service may show only the end of the output, so the causes are repeated there, without
  # the frames of their backtraces.
  for step in "${failed[@]}"; do
    printf '\n== From %s\n' "$logs/$step.log"
    { grep -a -A "$FAILURE_LINES" -m 1 -E '^(failures:|✖ failing tests:)$' "$logs/$step.log" ||
      tail -n "$FAILURE_LINES" "$logs/$step.log"; } | sed -E '/^ +[0-9]+: \S/d' | cut -c 1-240
  done
  printf '\n== Results\n'
  cat "$logs/results"
  awk -v wall="$SECONDS" '{ cpu += $5 } END { printf "%-27s %5d s %6d s CPU\n", "total", wall, cpu }' \
    "$logs/results"

  if [ "${#failed[@]}" -gt 0 ]; then
    if [ -n "$pending" ]; then echo "To run only what has not passed: bash $0 --failed"; fi
    fail "failed with TEST_SEED=$TEST_SEED: ${failed[*]}; the output is in $logs"
  elif [ -n "$(list_other_revisions)" ]; then
    echo "No check failed, but the results under 'Left out' are from other code. A new run tests this code"
  else
    echo "No check failed"
  fi
}
