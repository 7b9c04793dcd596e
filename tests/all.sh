#!/usr/bin/env bash
# Runs Greenroom's tests. Needs Rust and Node; installs the rest with apt-get, pip and npm.
#
#   bash tests/all.sh              every step
#   bash tests/all.sh lint rust    only these steps
#
#   format      cargo fmt
#   lint        ESLint, ruff, mypy and shellcheck (tests/lint.sh)
#   clippy      Rust lints
#   web         types and unit tests of the web app, unit tests of the JavaScript test tools
#   eval        determinism and exactness of the scoring engine (tests/eval)
#   advisories  known vulnerabilities in dependencies, if cargo-deny and its database are available
#   rust        Rust tests
#   browser     the pages in Chromium, also behind nginx, Caddy and Apache
#   schema      requests generated from the OpenAPI document
#   handbook    the commands in the handbook
#   packages    install, upgrade, roll back and remove the packages; needs root or sudo
#   gates       accuracy, behaviour, stress, security cases, sizes and a soak (tests/gates)
#
# A failed step does not stop the others. The last lines list each step's result (ok, FAIL, skipped,
# or partial if it skipped some checks) and every check that this machine could not run.
# The output of each step is kept in target/steps.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/install.sh

export CARGO_TERM_COLOR=never CI="${CI:-}" PYTHONDONTWRITEBYTECODE=1
# No debugger is attached, and CI builds only once, so these would only cost time.
export CARGO_PROFILE_DEV_DEBUG=${CARGO_PROFILE_DEV_DEBUG:-false}
if [ -n "$CI" ]; then export CARGO_INCREMENTAL=0; fi
# The tests start their own nodes; settings of this shell must not reach them.
for name in $(compgen -e | grep '^GREENROOM_' || true); do unset "$name"; done

steps=(format lint clippy web eval advisories rust browser schema handbook packages gates)
binary_steps=(eval rust browser schema handbook packages gates)
binary=$PWD/target/debug/greenroom
logs=target/steps
FAILURE_LINES=30
# A step that could check nothing exits with this code, as in Automake.
SKIPPED=77
# How tests report a check that they could not run. node:test marks those with a small hyphen.
SKIP_LINE='^ *(skipped:|﹣) '

# Whether any of these steps is selected.
wanted() {
  local step
  for step in "$@"; do
    if [[ " ${selected[*]} " == *" $step "* ]]; then return; fi
  done
  return 1
}

find_chromium() { command -v chromium || command -v chromium-browser || command -v google-chrome; }

# What the build itself needs. The rest is installed while it runs.
install_toolchain() {
  has cargo || fail "install Rust with rustup"
  require_node
  install_commands cc:build-essential
  install_python
  if wanted format && ! cargo fmt --version >/dev/null 2>&1; then rustup component add rustfmt; fi
  if ! cargo clippy -V >/dev/null 2>&1; then rustup component add clippy; fi
  # Clippy compiles our own crates, so one build gives both the binaries and the lints. A separate
  # `cargo clippy` would check every dependency and those crates a second time.
  RUSTC_WORKSPACE_WRAPPER=$(rustup which clippy-driver 2>/dev/null || command -v clippy-driver)
  export RUSTC_WORKSPACE_WRAPPER
  cargo --version
  node --version
}

step_install() {
  local commands=()
  if wanted lint; then commands+=(shellcheck:shellcheck); fi
  if wanted rust gates; then commands+=(ip:iproute2 setpriv:util-linux mount:mount); fi
  if wanted rust; then commands+=(pebble:pebble); fi
  if wanted handbook; then commands+=(curl:curl); fi
  if wanted browser gates; then
    commands+=(certutil:libnss3-tools openssl:openssl nginx:nginx-light caddy:caddy)
    commands+=(apache2:apache2-bin pkill:procps)
    find_chromium >/dev/null || commands+=("chromium:chromium,fonts-dejavu-core")
  fi
  if wanted packages; then
    commands+=("mmdebstrap:mmdebstrap,debian-archive-keyring" rpmbuild:rpm lintian:lintian)
    commands+=(ssh-keygen:openssh-client objdump:binutils pgrep:procps curl:curl)
  fi
  install_commands "${commands[@]}"
  if wanted browser gates; then
    # Only some distributions have it. Without it, the browser tests take longer.
    if apt-cache show chromium-headless-shell >/dev/null 2>&1; then
      install_commands chromium-headless-shell:chromium-headless-shell
    fi
    install_npm tests/browser
    install_pip target/smtp tests/browser/requirements.txt
  fi
  if wanted schema; then install_pip target/venv tests/schema/requirements.txt; fi
}

# build.rs installs and builds the web app. `cargo build` would resolve other features than the
# tests do and compile every crate a second time, so the binary always comes from `cargo test`.
step_build() {
  if wanted rust; then cargo test --no-run; else cargo test --no-run --test architecture; fi
}

step_format() { cargo fmt --all --check; }

step_lint() {
  bash tests/lint.sh
  python3 -m unittest discover --start-directory tests/lint
}

# Cargo repeats the warnings of targets that are built already, and builds the benchmarks. Every
# Clippy release adds lints, so only warnings from the version in Cargo.toml fail the step.
step_clippy() {
  local output status=0 version
  output=$(cargo test --no-run --all-targets 2>&1) || status=$?
  printf '%s\n' "$output"
  if [ "$status" != 0 ] || ! grep -q '^warning' <<<"$output"; then return "$status"; fi
  version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
  if [[ $(rustc --version) == "rustc $version."* ]]; then return 1; fi
  echo "skipped: the warnings in $logs/clippy.log are from a newer Rust than $version"
  return "$SKIPPED"
}

step_web() {
  install_npm assets/web
  (cd assets/web && npm run --silent check && npm test --silent)
  node --test tests/speech/words.test.mjs tests/gates/gates.test.mjs
}

step_eval() {
  GREENROOM_BIN=$binary python3 -m unittest discover --start-directory tests/eval
  python3 tests/eval/exactness.py --cmd "'$binary' score"
}

step_advisories() { bash tests/supply.sh; }

# A test that needs root prints "skipped: …" and passes. Of the output of passing tests, only those
# lines are kept. The gates read the log.
step_rust() {
  local end='failures:$|test result:'
  # Two tests per core, because many wait for a timeout or an election.
  export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$((2 * $(nproc)))}
  cargo test --no-fail-fast -- --show-output |
    sed -uE "/^successes:\$/,/^($end)/{/^(skipped:|$end)/!d}" | tee target/gates/rust.log
}

step_browser() {
  (cd tests/browser && CHROMIUM_BIN=$(find_chromium) GREENROOM_BIN=$binary npm test --silent) |
    tee target/gates/browser.log
}

step_schema() { python3 tests/schema/run.py "$binary" target/venv/bin/schemathesis 2; }

step_handbook() {
  node --test tests/handbook/references.test.mjs && GREENROOM_BIN=$binary node tests/handbook/run.mjs
}

step_packages() { bash tests/packages/run.sh; }

# Unless the steps that they depend on have run, the gates run those tests themselves.
step_gates() {
  local options=()
  if wanted rust && wanted browser; then options=(--tested); fi
  CHROMIUM_BIN=$(find_chromium) bash tests/gates/run.sh quality --minutes 3 "${options[@]}"
}

# Runs the selected ones of these steps in order and records their results. Never call it in a
# condition: bash would then ignore `set -e` inside the steps.
in_order() {
  local step started result
  for step in "$@"; do
    wanted "$step" || continue
    printf '\n== %s (%ss)\n' "$step" "$SECONDS"
    started=$SECONDS result=ok
    set +e
    (set -e && "step_$step") 2>&1 </dev/null | tee "$logs/$step.log"
    case ${PIPESTATUS[0]} in
      0) if grep -qE "$SKIP_LINE" "$logs/$step.log"; then result=partial; fi ;;
      "$SKIPPED") result=skipped ;;
      *) result=FAIL ;;
    esac
    set -e
    printf '%-7s %-10s %5s s\n' "$result" "$step" "$((SECONDS - started))" >>"$logs/results"
  done
}

# Runs two lists of steps at once and prints the output of the second afterwards. A pipeline rather
# than a background job, so that Ctrl-C stops both.
side_by_side() {
  local first second
  read -ra first <<<"$1"
  read -ra second <<<"$2"
  { in_order "${second[@]}" >"$logs/second"; } | in_order "${first[@]}"
  cat "$logs/second"
}

finish() {
  local step
  printf '\n== Results (%ss)\n' "$SECONDS"
  cat "$logs/results"
  grep -E "$SKIP_LINE" "$logs"/*.log | sort -u || true
  # A CI service may show only the end of the output, so the causes are repeated there.
  for step in rust browser; do
    grep -s -A "$FAILURE_LINES" -m 1 -E '^(failures:|✖ failing tests:)$' "$logs/$step.log" |
      cut -c 1-240 || true
  done
  if grep -q '^FAIL' "$logs/results"; then fail "a step failed; its output is in $logs"; fi
  echo "No check failed"
}

selected=("$@")
if [ $# = 0 ]; then selected=("${steps[@]}"); fi
for step in "${selected[@]}"; do
  [[ " ${steps[*]} " == *" $step "* ]] || fail "unknown step '$step'; choose from: ${steps[*]}"
done
selected+=(install)
# Side by side, clippy and web would both install the web app's packages unless the build has.
if wanted "${binary_steps[@]}" || { wanted clippy && wanted web; }; then selected+=(build); fi

# Results of an earlier run say nothing about this one.
rm -rf target/gates "$logs"
mkdir -p target/gates "$logs"
install_toolchain

side_by_side "format build" "install lint"
if grep -qE '^FAIL +(build|install) ' "$logs/results"; then finish; fi
side_by_side "clippy" "web eval advisories"
# The Rust tests use every core and the browser speaks in real time, so each runs alone. The gates
# mostly wait for their soak.
in_order rust browser
side_by_side "gates handbook" "schema packages"
finish
