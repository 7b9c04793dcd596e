# shellcheck shell=bash
# Remembers what has yet to pass, so that a later run can repeat only that. The folder `pending` has
# a file for each such step. It lists the step's failed tests, or is empty if all of it has to run.
# A file goes only when its step has passed, so an interrupted or killed run loses nothing.

pending=""
# "yes" for `tests/all.sh --ci`.
ci=""

# The commit, and a checksum of any changes to its files.
current_revision() {
  local commit changes
  commit=$(git rev-parse --short=12 HEAD 2>/dev/null) || commit=unknown
  changes=$(git diff HEAD 2>/dev/null) || true
  echo "$commit${changes:++$(sha256sum <<<"$changes" | cut -c 1-8)}"
}
revision=$(current_revision)

forget_run() { rm -rf "$pending" "${logs:?}"; }

# Marks all tests of these steps as not passed.
expect_steps() {
  local step
  mkdir -p "$pending/.passed"
  for step in "$@"; do
    : >"$pending/$step"
    rm -f "$pending/.passed/$step"
  done
}

save_options() { echo "$TEST_SEED $ci" >"$pending/.options"; }

load_options() {
  read -r TEST_SEED ci <"$pending/.options"
  export TEST_SEED PROPTEST_RNG_SEED=$TEST_SEED
}

# Selects the steps that have not passed, with the options of their run.
resume() {
  [ "${#selected[@]}" = 0 ] || fail "--failed chooses the steps itself; remove '${selected[*]}'"
  [ -f "$pending/.options" ] || fail "there is no earlier run; start with: bash $0"
  load_options

  list_other_revisions
  mapfile -t selected < <(ls "$pending")
  if [ "${#selected[@]}" = 0 ]; then echo "The last run left nothing to repeat" && exit; fi
}

failed_tests() { if [ -f "$pending/$1" ]; then cat "$pending/$1"; fi; }

record_pass() {
  if [ -z "$pending" ]; then return; fi
  echo "$revision" >>"$pending/.passed/$1"
  rm -f "$pending/$1"
}

# record_failed_tests STEP TEST_RESULTS. The step's other tests have passed.
record_failed_tests() {
  if [ -z "$pending" ]; then return; fi
  awk -F '\t' '$1 == "FAIL" { print $3 }' "$2" >"$pending/.failed-$1"
  if [ -s "$pending/.failed-$1" ]; then echo "$revision" >>"$pending/.passed/$1"; fi
  mv "$pending/.failed-$1" "$pending/$1"
}

# Prints the steps that count as passed, in whole or in part, because of a run on other code.
list_other_revisions() {
  local file others
  for file in "$pending"/.passed/*; do
    others=$(grep -svxF "$revision" "$file" | sort -u | paste -sd ' ') || continue
    if [ -n "$others" ]; then echo "${file##*/}: has results from $others, and this is $revision"; fi
  done
}
