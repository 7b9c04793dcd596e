#!/usr/bin/env bash
# Runs the browser tests, one file per core.
#
#   run.sh                    all of them
#   run.sh first              the first tier: every file that the second does not list
#   run.sh second             the second tier
#   run.sh journeys           the main path of each audience, which is part of the first tier
#   run.sh GROUP FILE...      only these files
#
# With TEST_RESULTS set, each file appends a line there: ok or FAIL, seconds and name, between tabs.
set -uo pipefail
if [ -n "${TEST_RESULTS:-}" ]; then TEST_RESULTS=$(realpath -m "$TEST_RESULTS"); fi
if [ -e "${GREENROOM_BIN:-}" ]; then GREENROOM_BIN=$(realpath -s "$GREENROOM_BIN"); fi
cd "$(dirname "$0")" || exit

# Long files start first, so that no core is idle at the end.
JOURNEYS=(journey hiring.self-service groups-coach review-applicants groups-member hiring.scorecard
  consent privacy shell visit)
LONG=(hiring room start review transcript)
# These play sound or run code against a time limit, so they run one at a time.
REALTIME=(speech coding call speech.room runner)
# Clusters, off-site copies, certificates and other servers.
OPERATIONS=(operation backups restore public-address tls proxy oidc ldap services)
# Side paths of hiring, and the help. The first tier's time limit has no room for them.
SIDE_PATHS=(later-steps hiring.week hiring.pipeline rounds phone-round languages imports screening pad-questions
  kit-from-ad insight figures help later-changes)
SECOND_TIER=(hiring.pseudo-language pseudo-language firefox demo call-sound pad-editor undo-pages room-again
  lost-responses
  "${SIDE_PATHS[@]}" "${OPERATIONS[@]}" "${REALTIME[@]}")

# is_among FILE NAME...
is_among() { [[ " ${*:2} " == *" ${1%.test.mjs} "* ]]; }

files_of() {
  local file
  case $1 in
    journeys) printf '%s.test.mjs\n' "${JOURNEYS[@]}" ;;
    second) printf '%s.test.mjs\n' "${SECOND_TIER[@]}" ;;
    first)
      for file in "${LONG[@]/%/.test.mjs}" "${JOURNEYS[@]/%/.test.mjs}" *.test.mjs; do
        is_among "$file" "${SECOND_TIER[@]}" || echo "$file"
      done | awk '!seen[$0]++'
      ;;
    all) files_of first && files_of second ;;
    *) echo "error: unknown group '$1'; choose from: first second journeys" >&2 && return 1 ;;
  esac
}

# Prints a file's output in one piece when it ends, without Node's totals.
run_file() {
  local result=ok
  # `node --test` would start a second process for the file.
  timeout --foreground --verbose --kill-after=10 20m \
    node --min-semi-space-size=16 --test-reporter=spec "$1" >"$scratch/$1" 2>&1 || result=FAIL
  if ! grep -aq 'ℹ tests [1-9]' "$scratch/$1"; then
    result=FAIL
    echo "error: this file reported no tests" >>"$scratch/$1"
  fi

  {
    flock 9
    echo "-- $1: $result, $SECONDS s"
    grep -avE '^ℹ (tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [0-9.]+$' "$scratch/$1"
    printf '%s\t%s\t%s\n' "$result" "$SECONDS" "$1" >>"${TEST_RESULTS:-/dev/null}"
  } 9>"$scratch/lock"
  [ "$result" = ok ]
}

# run_files AT_ONCE FILE...
run_files() {
  # shellcheck disable=SC2016
  printf '%s\n' "${@:2}" | xargs -r -n 1 -P "$1" bash -c 'run_file "$1"' _
}

files=$(files_of "${1:-all}") || exit 2
if [ $# -gt 1 ]; then files=$(basename -a "${@:2}"); fi

alone=()
together=()
for file in $files; do
  if is_among "$file" "${REALTIME[@]}"; then alone+=("$file"); else together+=("$file"); fi
done

scratch=$(mktemp -d) || exit
trap 'rm -rf "$scratch"' EXIT
# The files share what axe has checked and the compiled code of Playwright.
export scratch AXE_CHECKED=$scratch/axe-checked NODE_COMPILE_CACHE=$scratch/compiled
export -f run_file

# Their pages are too short-lived to repay V8's optimising compilers.
CHROMIUM_JS_FLAGS=--max-opt=1 run_files "$(nproc)" "${together[@]}"
together_status=$?
run_files 1 "${alone[@]}"
# xargs exits with 123 if it has run every file and some failed.
case "$together_status $?" in
  "0 0") ;;
  "0 123" | "123 0" | "123 123") exit 1 ;;
  *) exit 2 ;;
esac
