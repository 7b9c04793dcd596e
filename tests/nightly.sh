#!/usr/bin/env bash
# The second tier: every check that `bash tests/all.sh --ci` does not run. It runs nightly and before
# a release. A failing step does not stop the others.
#
#   bash tests/nightly.sh            all steps, which takes hours; needs root or sudo
#   bash tests/nightly.sh STEP...    these steps; missing system packages need root or sudo
#   bash tests/nightly.sh --failed   resumes: only the tests and steps that have not passed
#   bash tests/nightly.sh --list     the steps as JSON, for the workflow
#
# On the quick build. Those that start nodes take GREENROOM_BIN instead, except `seeds`:
#   clippy               builds and lints the benchmarks
#   rust                 the Rust tests in tests/nightly.txt; some run only as root
#   browser              side paths of hiring and the help,
#                        pseudo-language tours, Firefox, clusters, backups, proxies, sign-on, the demo,
#                        calls, speech and the code editor
#   content              a few long answers with the real content model
#   schema               requests generated from the OpenAPI document
#   packages             install, upgrade, roll back and remove the packages; needs root or sudo
#   upgrade              a rolling upgrade from the last release, or from the commit in FORMER
#   seeds                the first tier's tests with this run's seed; needs root or sudo
#   simulation           4,000 new seeds of the cluster simulation, or those in SIM_SEEDS
#
# On GREENROOM_BIN, or else on a release build:
#   sizes                the size of the binary
#   stress               many practices at once, a flood, broken connections and kill -9
#   soak                 memory, descriptors and CPU time stay flat for 30 minutes
#   pad-network          code pads converge across lost replies and killed leaders
#   call-network         calls over port 443 and on a slow line; needs root or sudo, and Firefox
#   call-failover        a call across packet loss and a killed leader; needs root or sudo
#   technical-interview  a whole interview on three nodes; needs root or sudo, and Firefox
#   faults               300 seeded faults on three nodes, then a restore from S3; needs root or sudo
#   files                erasure, backup, restore and join with 20,000 CVs
#   accuracy             the accuracy measurements, with the real models
#   questions            the examples of the built-in questions, with the real models
#   speech               the real Parakeet: its layers, word errors, speed, and 45 minutes of live speech
#   voice                the interviewer's voice: words that Parakeet reads back wrongly, CPU time, first sound
#   conversation         the wait for the next question of a mock interview; a call of 45 minutes
#   pages                server time of the hiring pages with 20,000 candidates
#   waits                other writes, and a live interview, during large imports and deletions
#   attempts             server time of the Questions page with 2,000 attempts, and of a saved job
#   class                a roster of 400; 40 answers at once on one node and three, with real models
#   mail                 115 emails through a server that takes five a minute
#   etcd                 durable writes beside etcd's
#
# With builds or tools of their own:
#   advisories           known vulnerabilities in dependencies
#   benchmarks           the Rust benchmarks
#   speed                writes beside those of the last release, or of the commit in FORMER
#   first-build          reports the CPU time of a first build beside that of the last release
#   fuzz                 ten minutes for each fuzz target, or for those in FUZZ_TARGETS
#
# A missing tool is a failure, except that `fuzz` is listed as left out without cargo-fuzz.
# A new run's seed is the day's number, or TEST_SEED.
# The logs are in target/nightly.
set -euo pipefail
given_binary=${GREENROOM_BIN:+$(realpath "$GREENROOM_BIN")} given_seed=${TEST_SEED:-}
cd "$(dirname "$0")/.."
. tests/install.sh
. tests/steps.sh
. tests/browser/chromium.sh

# As in tests/all.sh, so that both share the quick build.
export CARGO_TARGET_DIR=$PWD/target
unset RELEASE_BINARY RUSTC_WORKSPACE_WRAPPER

steps=(clippy rust browser content schema packages upgrade advisories sizes stress soak)
steps+=(pad-network call-network call-failover technical-interview faults files accuracy questions)
steps+=(speech voice conversation pages waits attempts class mail etcd benchmarks speed first-build)
steps+=(seeds simulation fuzz)
logs=target/nightly pending=target/nightly-pending strict=yes rerun=""
export PATH="$PATH:$PWD/target/tools/bin"
scenario=(node --test-reporter=spec)

# Each step builds what it needs, so a failed build fails only the steps that depend on it.
use_quick_build() {
  if [ -z "$given_binary" ]; then cargo build --locked --bins; fi
  binary=${given_binary:-$PWD/target/debug/greenroom}
}

use_release_build() {
  if [ -z "$given_binary" ]; then cargo build --locked --release; fi
  binary=${given_binary:-$PWD/target/release/greenroom}
}

# The last release before this commit. Release 0.6.0 has no tag, so its commit is named.
former_commit() {
  local tag
  tag=$(git describe --tags --abbrev=0 --match 'v*' HEAD~1 2>/dev/null || true)
  echo "${FORMER:-${tag:-65491d4}}"
}

use_chromium() {
  install_npm tests/browser
  install_chromium || fail "Chromium could not be fetched; run: $(chromium_hint)"
  CHROMIUM_BIN=$(find_chromium)
  export CHROMIUM_BIN
}

use_firefox() {
  if ! find_firefox >/dev/null; then install_commands firefox-esr:firefox-esr; fi
  FIREFOX_BIN=$(find_firefox)
  export FIREFOX_BIN
}

# Runs a scenario as root, in network and mount namespaces of its own.
in_namespaces() {
  local sudo=()
  use_chromium
  install_commands ip:iproute2 nft:nftables
  # Root would otherwise own the folder that other tests write to.
  mkdir -p tests/browser/shots
  if ! is_root; then
    sudo=(sudo "--preserve-env=CHROMIUM_BIN,FIREFOX_BIN" --set-home)
  fi
  "${sudo[@]}" env "PATH=$PATH" "GREENROOM_BIN=$binary" unshare --net --mount "${scenario[@]}" "$1"
}

run_gates() {
  use_release_build
  GREENROOM_BIN=$binary bash tests/gates/run.sh "$@"
}

step_clippy() { python3 tests/clippy.py --benchmarks; }

step_rust() {
  local names
  install_commands pebble:pebble age:age slapd:slapd ldapmodify:ldap-utils mount:mount
  install_conda weed seaweedfs
  use_quick_build

  mapfile -t names < <(failed_tests rust)
  BUILT_BINARY=$binary bash tests/rust.sh second "${names[@]}"
}

step_browser() {
  local files
  use_chromium
  use_firefox
  install_commands openssl:openssl curl:curl certutil:libnss3-tools slapd:slapd \
    ldapmodify:ldap-utils nginx:nginx-light caddy:caddy apache2:apache2-bin
  install_conda traefik traefik
  install_pip target/smtp tests/browser/requirements.txt
  install_speech base
  use_quick_build

  mapfile -t files < <(failed_tests browser)
  WITH_TRAEFIK=1 GREENROOM_BIN=$binary bash tests/browser/run.sh second "${files[@]}"
}

step_content() {
  use_quick_build
  bash tests/eval/content-check.sh "$binary"
}

step_schema() {
  install_pip target/venv tests/schema/requirements.txt
  use_quick_build
  python3 tests/schema/run.py "$binary" target/venv/bin/schemathesis 2
}

step_packages() {
  install_commands mmdebstrap:mmdebstrap,debian-archive-keyring rpmbuild:rpm lintian:lintian \
    ssh-keygen:openssh-client objdump:binutils pgrep:procps curl:curl ip:iproute2 mount:mount
  use_quick_build
  # sudo forgets a password long before this step begins.
  if ! is_root; then sudo true; fi
  bash tests/packages/run.sh "$binary"
}

step_upgrade() {
  use_quick_build
  install_commands curl:curl
  bash tests/packages/rolling.sh "$(former_commit)" "$binary"
}

step_seeds() { bash tests/all.sh --ci web rust browser; }

# A seed takes half a second to a second. The log has the command that replays a failing one.
step_simulation() {
  local from=$((TEST_SEED * 4000))
  export SIM_SEEDS=${SIM_SEEDS:-$from..$((from + 4000))}
  cargo test --locked --lib no_seed_breaks -- --nocapture 2>&1 | tee "$logs/simulation.out"
  grep -q "seeds $SIM_SEEDS:" "$logs/simulation.out" || fail "the simulation did not run"
}

step_sizes() { run_gates sizes; }

step_stress() { run_gates stress; }

step_soak() { run_gates soak --minutes 30; }

step_advisories() {
  install_conda cargo-deny cargo-deny
  bash tests/supply.sh --must
}

step_speed() { python3 tests/bench/against.py "$(former_commit)" --least 0.9; }

step_first_build() { bash tests/bench/first_build.sh "$(former_commit)"; }

# The fuzzer adds to its corpus, so it gets a copy. Without a sanitizer, it runs on stable Rust.
fuzz_target() {
  local corpus=target/fuzz/corpus/$1
  mkdir -p "$corpus"
  if [ -d "tests/fuzz/corpus/$1" ]; then cp "tests/fuzz/corpus/$1"/* "$corpus"; fi
  if [ "$1" = sound ]; then cp tests/speech/recordings/* "$corpus"; fi

  CARGO_TARGET_DIR=$PWD/target/fuzz cargo fuzz run --fuzz-dir tests/fuzz --dev -s none \
    "$1" "$corpus" -- -max_total_time=600 -rss_limit_mb=2048 -timeout=15
}

step_fuzz() {
  local targets name started result status=0
  if ! cargo fuzz --version; then
    echo "skipped: fuzzing needs: cargo install cargo-fuzz"
    return
  fi
  # The dependency versions that are shipped.
  cp Cargo.lock tests/fuzz/

  targets=$(failed_tests fuzz)
  targets=${targets:-${FUZZ_TARGETS:-$(bash tests/fuzz/targets.sh | tr '",[]' ' ')}}
  for name in $targets; do
    started=$SECONDS result=ok
    fuzz_target "$name" || result=FAIL status=1
    printf '%s\t%s\t%s\n' "$result" "$((SECONDS - started))" "$name" >>"$TEST_RESULTS"
  done
  return "$status"
}

step_pad_network() {
  use_release_build
  install_npm assets/web
  install_npm tests/browser
  GREENROOM_BIN=$binary "${scenario[@]}" tests/browser/pad-network.mjs
}

step_call_network() {
  use_release_build
  use_firefox
  install_commands turnserver:coturn openssl:openssl
  in_namespaces tests/browser/call-network.mjs
}

step_call_failover() {
  use_release_build
  install_speech tiny
  in_namespaces tests/browser/call-failover.mjs
}

step_technical_interview() {
  use_release_build
  use_firefox
  in_namespaces tests/browser/technical-interview.mjs
}

step_faults() {
  local sudo=()
  use_release_build
  install_commands ip:iproute2 nft:nftables
  install_conda weed seaweedfs
  if ! is_root; then sudo=(sudo); fi
  "${sudo[@]}" env "PATH=$PATH" PYTHONDONTWRITEBYTECODE=1 unshare --net --mount \
    python3 tests/chaos/run.py "$binary" --logs "$logs"
}

# Full-size CVs need 40 GB, which a hosted runner does not have.
step_files() {
  local kilobytes=200
  use_release_build
  if [ "$(df --output=avail -BG target | tr -dc 0-9)" -lt 45 ]; then kilobytes=20; fi
  echo "CVs of $kilobytes kB"
  python3 tests/bench/files.py "$binary" --kilobytes "$kilobytes"
  python3 tests/bench/backup_space.py "$binary"
}

step_accuracy() {
  use_release_build
  bash tests/eval/accuracy.sh "$binary"
}

step_questions() {
  use_release_build
  local kits
  mapfile -t kits < <(sed -n '/^pub const ADDED_LATER/,/^];/s|^ *"\(.*\)",$|assets/kits/\1.toml|p' src/formats/kits.rs)
  # The share that docs/evaluation.md publishes.
  python3 tests/eval/questions.py --bin "$binary" --at-least 0.965 assets/questions/roles/*.toml "${kits[@]}"
}

step_speech() {
  local folder=$PWD/target/speech/parakeet python=target/speech/venv/bin/python
  local data=$folder/data corpus=target/speech/corpus source file
  use_release_build
  install_speech base
  install_commands curl:curl
  install_pip target/speech/venv tests/speech/requirements.txt
  mkdir -p "$folder"
  "$binary" --data-dir "$data" model install speech parakeet
  source=$(node -p "require('$data/speech/model.json').from")
  for file in {config,generation_config,processor_config,tokenizer,tokenizer_config}.json model.safetensors; do
    curl --fail --silent --show-error --location --output "$folder/$file" "$source/$file"
  done
  "$python" tests/speech/parakeet_reference.py "$folder" "$corpus/austen/0870.wav"
  PARAKEET_FOLDER=$folder cargo test --locked --workspace --lib each_layer_matches -- --nocapture
  node tests/speech/measure.mjs "$corpus" --bin "$binary" --model "$data"/speech/*.bin --at-most 0.05
  "$python" tests/speech/parakeet_onnx.py "$data"/speech/*.bin "$corpus/dickens/two-cities.wav" "$binary"
  "$python" tests/speech/parakeet_speed.py "$binary" "$data" "$folder" "$corpus/dickens/two-cities.wav"
  GREENROOM_BIN=$binary node tests/speech/live.mjs "$data"/speech/*.bin 45 \
    "$corpus/dickens/two-cities.wav" "$corpus/austen/0870.wav"
}

# The sound varies, so the 50 questions get 2% to 4.5% of their words wrong from run to run.
step_voice() {
  local data=$PWD/target/speech/parakeet/data
  use_release_build
  install_pip target/speech/venv tests/speech/requirements.txt
  "$binary" --data-dir "$data" model install speech parakeet
  "$binary" --data-dir "$data" model install voice
  target/speech/venv/bin/python tests/speech/voice.py --at-most 0.06 \
    "$data/voice/$(node -p "require('$data/voice/model.json').folder")" "$binary" "$data"/speech/*.bin
  use_chromium
  GREENROOM_BIN=$binary node tests/bench/first_sound.mjs "$data"/voice/*/
}

# CONTROL_BIN may name an older binary to compare with.
step_conversation() {
  local data=$PWD/target/speech/parakeet/data corpus=target/speech/corpus
  use_release_build
  use_chromium
  install_speech tiny
  install_commands flite:flite
  "$binary" --data-dir "$data" model install speech parakeet
  node tests/bench/next_question.mjs "$data"/speech/*.bin "$binary" ${CONTROL_BIN:+"$CONTROL_BIN"}
  GREENROOM_BIN=$binary node tests/speech/call.mjs "$data"/speech/*.bin 45 \
    "$corpus/austen" "$corpus/dickens" "$logs/call"
}

# By name, because a pattern would also run those that other scripts drive.
step_benchmarks() {
  cargo bench --locked --no-fail-fast \
    --bench={calls,door,failover,insight,keys,reads,rooms,snapshot,spine}
  cargo bench --locked --bench reads pipeline
}

step_attempts() {
  use_release_build
  python3 tests/bench/questions.py "$binary"
  python3 tests/bench/saved_job.py "$binary"
}

step_mail() {
  use_release_build
  python3 tests/bench/mail.py "$binary"
}

# CONTROL_BIN may name an older binary to compare a check's CPU time and verdicts with.
step_class() {
  local folder=target/models/content model status=0
  use_release_build
  python3 tests/bench/class_roster.py "$binary" || status=$?
  [ -f "$folder/model.json" ] || "$binary" --data-dir target/models model install content large
  model=$folder/$(node -p "require('./$folder/model.json').folder")
  python3 tests/bench/class_checks.py "$binary" "$model" ${CONTROL_BIN:+--control "$CONTROL_BIN"}
  return "$status"
}

step_pages() {
  use_release_build
  python3 tests/bench/pages.py "$binary"
  python3 tests/bench/screening.py "$binary"
  python3 tests/bench/search.py "$binary"
}

step_waits() {
  local status=0
  use_release_build
  use_chromium
  GREENROOM_BIN=$binary node tests/bench/busy_room.mjs || status=$?
  python3 tests/bench/waits.py "$binary" || status=$?
  return "$status"
}

step_etcd() {
  use_release_build
  install_commands wrk:wrk etcd:etcd-server
  python3 tests/bench/etcd.py "$binary"
}

for argument in "$@"; do
  case $argument in
    --failed) rerun=yes ;;
    -h | --help) usage tests/nightly.sh && exit ;;
    --list) printf '"%s"\n' "${steps[@]}" | paste -sd , | sed 's/.*/[&]/' && exit ;;
    -*) fail "unknown option '$argument'; choose from: --failed --list --help" ;;
    *) selected+=("$argument") ;;
  esac
done
check_selection "${steps[@]}"
if [ -n "$rerun" ]; then
  resume
elif [ $# = 0 ]; then
  selected=("${steps[@]}")
fi

checks=(rust compiler node python chromium_setting)
if wanted clippy seeds; then checks+=(rust_lints); fi
if wanted packages seeds call-network call-failover technical-interview faults; then checks+=(root); fi
require "${checks[@]}"

# Named steps join the last run, with its seed, so that a long run can still be resumed.
if [ $# = 0 ]; then forget_run; fi
if [ -z "$rerun" ]; then
  TEST_SEED=$(($(date +%s) / 86400))
  if [ -f "$pending/.options" ]; then load_options; fi
  TEST_SEED=${given_seed:-$TEST_SEED}
  PROPTEST_RNG_SEED=$TEST_SEED
  expect_steps "${selected[@]}"
  save_options
fi
echo "Testing $revision with TEST_SEED=$TEST_SEED: ${selected[*]}"
clear_results

in_order "${steps[@]}"
for step in "${steps[@]}"; do
  if [ -f "$pending/$step" ] && ! wanted "$step"; then leave_out "$step: has yet to pass"; fi
done
finish
