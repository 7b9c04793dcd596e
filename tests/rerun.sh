# shellcheck shell=bash
# Remembers what has yet to pass, so that a later run can repeat only that. The folder `pending` has
# a file for each such step. It lists the step's failed tests, or is empty if all of it has to run.

pending=""

# Starts a new run of these steps.
expect_steps() {
  local step
  rm -rf "$pending"
  mkdir -p "$pending"
  for step in "$@"; do touch "$pending/$step"; done
}

pending_steps() { if [ -d "$pending" ]; then ls "$pending"; fi; }

failed_tests() { if [ -f "$pending/$1" ]; then cat "$pending/$1"; fi; }

# update_pending STEP RESULT TEST_RESULTS LOG
update_pending() {
  if [ -z "$pending" ]; then return; fi
  if [ "$2" != FAIL ]; then
    rm -f "$pending/$1"
  elif grep -qF "process didn't exit successfully" "$4"; then
    # A test program crashed, so some tests have no result.
    : >"$pending/$1"
  else
    awk -F '\t' '$1 == "FAIL" { print $3 }' "$3" >"$pending/$1"
  fi
}
