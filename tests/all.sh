#!/usr/bin/env bash
# Runs Greenroom's tests. Needs Linux, Rust, a C compiler, Node and Python, and installs the rest.
#
#   bash tests/all.sh              the default steps; needs no root, and installs into the checkout
#   bash tests/all.sh --ci         the first tier; needs root or sudo, and fails without a tool
#   bash tests/all.sh lint rust    only these steps, with or without --ci
#   bash tests/all.sh --failed     only the tests and steps that the last run did not pass
#
# The default steps. A failure in the first four ends the run.
#   format      cargo fmt
#   lint        ESLint, ruff, mypy and shellcheck (tests/lint.sh)
#   types       types of the web app
#   clippy      Rust lints (tests/clippy.py)
#   web         unit tests of the web app
#   rust        Rust tests of the first tier; those in tests/slow.txt only with --ci
#   browser     the main journeys in Chromium; with --ci, all files of the first tier
# --ci adds:
#   scripts     tests of the test and release scripts
#   supply      licences, bans and sources of the Rust dependencies (cargo-deny)
#   eval        determinism and exactness of the scoring engine (tests/eval)
#   handbook    the commands in the handbook
#   gates       personas, accuracy, security cases and page size (tests/gates)
#
# tests/nightly.sh is the second tier, and has all other checks.
#
# The last lines list the slowest tests, what was left out, and each step's times and result: ok, FAIL,
# skipped, or partial if it skipped some checks. The logs are in target/steps. TEST_SEED=N varies
# random input.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/install.sh
. tests/passed.sh
. tests/steps.sh
. tests/browser/chromium.sh

# The tests look for the binary there, whatever the user's Cargo settings say.
export CARGO_TARGET_DIR=$PWD/target
# The wrapper in .cargo/config.toml runs Clippy.
unset RELEASE_BINARY RUSTC_WORKSPACE_WRAPPER

default_steps=(format lint types clippy web rust browser)
ci_steps=(scripts supply eval handbook gates)
binary=$PWD/target/debug/greenroom
logs=target/steps
pending=target/pending
rerun=""

install_system_tools() {
  local commands=()
  if wanted lint scripts; then commands+=(shellcheck:shellcheck); fi
  if wanted handbook; then commands+=(curl:curl); fi
  if [ -z "$ci" ]; then
    unpack_commands "${commands[@]}"
    return
  fi
  if wanted rust; then commands+=(ip:iproute2 setpriv:util-linux); fi
  if wanted browser; then commands+=(openssl:openssl); fi
  install_commands "${commands[@]}"
}

no_chromium() { echo "Chromium is not installed and could not be fetched; run: $(chromium_hint)"; }

# Descriptor 3 reaches the user at once.
step_install() {
  if wanted browser; then
    install_npm tests/browser
    if ! install_chromium; then
      echo "warning: the browser tests cannot run. $(no_chromium)" >&3
      [ -z "$ci" ] || fail "$(no_chromium)"
    fi
    install_pip target/smtp tests/browser/requirements.txt
  fi
  install_system_tools
  if wanted supply; then install_conda cargo-deny cargo-deny; fi
}

# First and alone, because build.rs would otherwise install the same packages while others use them.
step_npm() { install_npm assets/web; }

# The same build as that of `cargo run`. build.rs builds the web app.
step_build() {
  local targets=(--bins)
  if wanted clippy rust; then targets+=(--tests); fi
  cargo build "${targets[@]}"
}

step_format() { cargo fmt --all --check; }

# Lints and types have no time limits. At a low priority they use a core while the build cannot.
step_lint() { nice bash tests/lint.sh; }

check_types() { nice npm run --silent --prefix assets/web check; }

step_types() {
  check_once check_types assets/web/{build,messages,src,test,*.*} tests/golden/openapi.json
}

has_minimum_rust() { [[ $(rustc --version) == "rustc $(rust_version)."* ]]; }

step_clippy() {
  if python3 tests/clippy.py; then return; fi
  has_minimum_rust || echo "Each Clippy release adds lints. CI uses Rust $(rust_version)."
  return 1
}

step_web() { npm test --silent --prefix assets/web; }

step_scripts() {
  python3 -m unittest discover --start-directory tests/lint
  node --test tests/speech/words.test.mjs tests/gates/gates.test.mjs
}

step_rust() {
  local names group=default
  if [ -n "$ci" ]; then group=first; fi
  mapfile -t names < <(failed_tests rust)
  BUILT_BINARY=$binary bash tests/rust.sh "$group" "${names[@]}"
}

step_browser() {
  local chromium files group=journeys
  if ! chromium=$(find_chromium); then
    echo "skipped: $(no_chromium)"
    return "$SKIPPED"
  fi

  if [ -n "$ci" ]; then group=first; fi
  mapfile -t files < <(failed_tests browser)
  CHROMIUM_BIN=$chromium GREENROOM_BIN=$binary bash tests/browser/run.sh "$group" "${files[@]}"
}

step_supply() { bash tests/supply.sh; }

step_eval() {
  GREENROOM_BIN=$binary python3 -m unittest discover --start-directory tests/eval
  python3 tests/eval/exactness.py --cmd "'$binary' score"
}

step_handbook() {
  node --test tests/handbook/references.test.mjs
  GREENROOM_BIN=$binary node tests/handbook/run.mjs
}

step_gates() { GREENROOM_BIN=$binary bash tests/gates/run.sh quality; }

list_left_out() {
  if [ -n "$rerun" ]; then leave_out "all that passed before, or was left out then" && return; fi

  local step others=()
  for step in "${default_steps[@]}" "${ci_steps[@]}"; do wanted "$step" || others+=("$step"); done
  if [ -z "$ci" ]; then
    if wanted rust; then leave_out "rust: the tests in tests/slow.txt (run with --ci)"; fi
    if wanted browser; then leave_out "browser: all but the main journeys (run with --ci)"; fi
  fi
  if [ "${#others[@]}" -gt 0 ]; then leave_out "${others[*]}: run bash tests/all.sh --ci"; fi
  leave_out "the second tier: run bash tests/nightly.sh"
}

for argument in "$@"; do
  case $argument in
    --ci) ci=yes ;;
    --failed) rerun=yes ;;
    -h | --help) usage tests/all.sh && exit ;;
    -*) fail "unknown option '$argument'; choose from: --ci --failed --help" ;;
    *) selected+=("$argument") ;;
  esac
done
check_selection "${default_steps[@]}" "${ci_steps[@]}"
if [ -n "$rerun" ]; then
  resume
elif [ "${#selected[@]}" = 0 ]; then
  selected=("${default_steps[@]}" ${ci:+"${ci_steps[@]}"})
fi
strict=$ci
preparation=(install)
if wanted clippy rust browser eval handbook gates; then preparation+=(build); fi
selected+=("${preparation[@]}")
if wanted build types web; then preparation+=(npm) && selected+=(npm); fi

require rust rust_lints compiler node python chromium_setting ${ci:+root}
echo "$(cargo --version), Node $(node --version), $(python3 --version)"
if wanted browser && ! find_chromium >/dev/null; then
  echo "Chromium is not installed, so it is fetched into target/system during the build."
fi

if [ -z "$rerun" ]; then
  forget_run
  expect_steps "${selected[@]}"
  save_options
fi
expect_steps "${preparation[@]}"
clear_results
list_left_out

side_by_side format npm
stop_if_failed format npm
# `install` and `lint` unpack packages into one folder, and `scripts` uses the tools of `lint`.
side_by_side build "install lint scripts supply" "types web" 3>&2
stop_if_failed build lint types ${ci:+install}
in_order clippy
if has_minimum_rust; then stop_if_failed clippy; fi

# The Rust and browser tests each use every core, and have time limits. The other steps mostly wait.
in_order rust
side_by_side browser "handbook gates eval"
finish
