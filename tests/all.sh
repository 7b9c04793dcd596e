#!/usr/bin/env bash
# Runs Greenroom's tests. Needs Linux, Rust, a C compiler, Node and Python, and installs the rest.
#
#   bash tests/all.sh              the default steps; needs no root, and installs into the checkout
#   bash tests/all.sh --full       every step, as in CI; needs root or sudo, and fails without a tool
#   bash tests/all.sh lint rust    only these steps, with or without --full
#
# The default steps, without the tests in tests/slow.txt:
#   format      cargo fmt
#   lint        ESLint, ruff, mypy and shellcheck (tests/lint.sh), and tests of the test scripts
#   clippy      Rust lints; with --full also of the benchmarks
#   web         types and unit tests of the web app, unit tests of the JavaScript test tools
#   rust        Rust tests
#   browser     the pages in Chromium
#   realtime    calls, speech and the code runner in Chromium
# --full adds those tests, and:
#   supply      licences, bans and sources of the Rust dependencies (cargo-deny)
#   eval        determinism and exactness of the scoring engine (tests/eval)
#   content     a few long answers with the real content model
#   schema      requests generated from the OpenAPI document
#   handbook    the commands in the handbook
#   packages    install, upgrade, roll back and remove the packages
#   gates       accuracy, behaviour, stress, security cases, sizes and a soak (tests/gates)
#
# A failed step does not stop the others. The last lines list what was left out, and each step's
# result: ok, FAIL, skipped, or partial if it skipped some checks. The logs are in target/steps.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/install.sh
. tests/steps.sh
. tests/browser/chromium.sh

# Debug info and incremental state slow down a first build.
export CARGO_PROFILE_DEV_DEBUG=${CARGO_PROFILE_DEV_DEBUG:-false}
export CARGO_INCREMENTAL=${CARGO_INCREMENTAL:-0}
# Several units repeat generic code, and optimised crates then get a link-time pass as well.
export CARGO_PROFILE_DEV_CODEGEN_UNITS=${CARGO_PROFILE_DEV_CODEGEN_UNITS:-1}
# Huge pages for the compiler's allocator: page faults are slow in a virtual machine.
export MALLOC_CONF=${MALLOC_CONF:-thp:always,metadata_thp:always}
# The tests look for the binary there, whatever the user's Cargo settings say.
export CARGO_TARGET_DIR=$PWD/target
unset RELEASE_BINARY

default_steps=(format lint clippy web rust browser realtime)
binary_steps=(eval content schema handbook packages gates)
full_steps=(supply "${binary_steps[@]}")
binary=$PWD/target/debug/greenroom
logs=target/steps
full=""

# slow_tests STEP prints the tests that this run leaves out of a step.
slow_tests() {
  if [ -z "$full" ]; then awk -v step="$1" '$1 == step { print $2 }' tests/slow.txt; fi
}

install_system_tools() {
  local commands=()
  if wanted lint; then commands+=(shellcheck:shellcheck); fi
  if wanted rust gates; then commands+=(pebble:pebble age:age); fi
  if wanted browser gates; then commands+=(certutil:libnss3-tools); fi
  if wanted handbook; then commands+=(curl:curl); fi
  if [ -z "$full" ]; then
    unpack_commands "${commands[@]}"
    return
  fi
  if wanted rust gates; then commands+=(ip:iproute2 setpriv:util-linux mount:mount); fi
  if wanted browser gates; then
    commands+=(openssl:openssl curl:curl nginx:nginx-light caddy:caddy apache2:apache2-bin)
  fi
  if wanted packages; then
    commands+=("mmdebstrap:mmdebstrap,debian-archive-keyring" rpmbuild:rpm lintian:lintian)
    commands+=(ssh-keygen:openssh-client objdump:binutils pgrep:procps curl:curl)
  fi
  install_commands "${commands[@]}"
  if wanted rust gates; then install_conda weed seaweedfs; fi
}

no_chromium() { echo "Chromium is not installed and could not be fetched; run: $(chromium_hint)"; }

# Runs beside the build. Descriptor 3 reaches the user at once.
step_install() {
  if wanted browser realtime gates; then
    install_npm tests/browser
    if ! install_chromium; then
      echo "warning: the browser tests cannot run. $(no_chromium)" >&3
      [ -z "$full" ] || fail "$(no_chromium)"
    fi
    install_pip target/smtp tests/browser/requirements.txt
  fi
  install_system_tools
  if wanted supply; then install_conda cargo-deny cargo-deny; fi
  if wanted schema; then install_pip target/venv tests/schema/requirements.txt; fi
  if [ -n "$full" ] && wanted realtime; then install_speech base; fi
}

# build.rs installs and builds the web app. `cargo build` would resolve other features than the
# tests do and compile every crate a second time, so the binary always comes from `cargo test`.
step_build() { cargo test --no-run --test architecture; }

# Runs beside the browser, and uses the time in which that waits.
step_build_tests() {
  if [ -n "$full" ] && wanted clippy; then set -- --all-targets; fi
  nice cargo test --no-run "$@"
}

step_format() { cargo fmt --all --check; }

step_lint() {
  bash tests/lint.sh
  python3 -m unittest discover --start-directory tests/lint
}

# Cargo repeats the warnings of targets that were built earlier, so that log has them all. Every
# Clippy release adds lints, so only warnings from the version in Cargo.toml fail the step.
step_clippy() {
  grep -A "$FAILURE_LINES" '^warning' "$logs/build-tests.log" || return 0
  if [[ $(rustc --version) == "rustc $(rust_version)."* ]]; then return 1; fi
  echo "skipped: the warnings in $logs/clippy.log are from a newer Rust than $(rust_version)"
}

step_web() {
  install_npm assets/web
  (cd assets/web && npm run --silent check && npm test --silent)
  node --test tests/speech/words.test.mjs tests/gates/gates.test.mjs
}

# A test that needs root prints "skipped: …" and passes. Of the output of passing tests, only those
# lines are kept, with the test's name. The gates read the log.
step_rust() {
  local name skips=() end='failures:$|test result:'
  for name in $(slow_tests rust); do skips+=(--skip "$name"); done
  # Two tests per core, because many wait for a timeout or an election.
  export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$((2 * $(nproc)))}
  cargo test --no-fail-fast -- --show-output "${skips[@]}" |
    sed -uE "/^successes:\$/,/^($end)/{
      /^---- /h
      /^skipped:/{G;s/\n---- (\S+) .*/ (\1)/}
      /^(skipped:|$end)/!d
    }" | tee target/gates/rust.log
}

in_chromium() {
  local chromium
  if ! chromium=$(find_chromium); then
    echo "skipped: $(no_chromium)"
    return "$SKIPPED"
  fi
  CHROMIUM_BIN=$chromium GREENROOM_BIN=$binary "$@"
}

browser_tests() {
  SKIP_FILES=$(slow_tests "$1") in_chromium bash tests/browser/run.sh "$1" |
    tee --append target/gates/browser.log
}

step_browser() { browser_tests browser; }

step_realtime() { browser_tests realtime; }

step_supply() { bash tests/supply.sh; }

step_eval() {
  GREENROOM_BIN=$binary python3 -m unittest discover --start-directory tests/eval
  python3 tests/eval/exactness.py --cmd "'$binary' score"
}

step_content() { bash tests/eval/content-check.sh "$binary"; }

step_schema() { python3 tests/schema/run.py "$binary" target/venv/bin/schemathesis 2; }

step_handbook() {
  node --test tests/handbook/references.test.mjs && GREENROOM_BIN=$binary node tests/handbook/run.mjs
}

step_packages() {
  # sudo forgets a password long before this step begins.
  if [ -n "$full" ] && ! is_root; then sudo true; fi
  bash tests/packages/run.sh
}

# Unless all tests that they depend on have run, the gates run those themselves.
step_gates() {
  if [ -n "$full" ] && wanted rust && wanted browser && wanted realtime; then set -- --tested; fi
  in_chromium bash tests/gates/run.sh quality --minutes 3 "$@"
}

list_left_out() {
  local step name others=()
  for step in "${default_steps[@]}" "${full_steps[@]}"; do
    if ! wanted "$step"; then others+=("$step") && continue; fi
    for name in $(slow_tests "$step"); do leave_out "$step: $name (runs with --full)"; done
  done
  if [ "${#others[@]}" -gt 0 ]; then leave_out "${others[*]}: run bash tests/all.sh --full"; fi
  leave_out "advisories, Traefik, network scenarios, accuracy, benchmarks: see tests/nightly.sh"
}

for argument in "$@"; do
  case $argument in
    --full) full=yes strict=yes ;;
    -h | --help) usage tests/all.sh && exit ;;
    -*) fail "unknown option '$argument'; choose from: --full --help" ;;
    *) selected+=("$argument") ;;
  esac
done
check_selection "${default_steps[@]}" "${full_steps[@]}"
if [ "${#selected[@]}" = 0 ]; then selected=("${default_steps[@]}" ${full:+"${full_steps[@]}"}); fi
selected+=(install)
if wanted clippy rust browser realtime "${binary_steps[@]}"; then selected+=(build); fi
if wanted clippy rust; then selected+=(build-tests); fi

require rust rust_lints compiler node python chromium_setting ${full:+root}
echo "$(cargo --version), Node $(node --version), $(python3 --version)"
if wanted browser realtime gates && ! find_chromium >/dev/null; then
  echo "Chromium is not installed, so it is fetched into target/system during the build."
fi
# Clippy compiles our own crates, so one build gives both the binaries and the lints. A separate
# `cargo clippy` would check every dependency and those crates a second time.
RUSTC_WORKSPACE_WRAPPER=$(rustup which clippy-driver 2>/dev/null || command -v clippy-driver)
export RUSTC_WORKSPACE_WRAPPER

clear_logs
rm -rf target/gates
mkdir -p target/gates
list_left_out

side_by_side "format build" "install lint supply" 3>&2
stop_if_failed build
if [ -n "$full" ]; then stop_if_failed install; fi
# The build comes last in its lane, because it can use the cores that the browser leaves.
side_by_side "browser" "web eval build-tests"
stop_if_failed build-tests
# The Rust tests use every core and the browser speaks in real time, so each runs alone.
in_order clippy rust realtime
# The gates mostly wait for their soak.
side_by_side "gates" "schema packages" "content handbook"
finish
