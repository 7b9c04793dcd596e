# Checks that are too slow for a pull request, or need the advisory database. The simulation uses new
# seeds each night, and logs the command that replays a failing one.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seeds:
        description: "from..to, instead of this night's"
        required: false

permissions:
  contents: read

jobs:
  simulation:
    runs-on: ubuntu-24.04
    # A seed takes half a second to a second.
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # Seeds that somebody asks for are one part.
        part: ${{ fromJSON(inputs.seeds && '[0]' || '[0, 1, 2, 3]') }}
    env:
      CARGO_TERM_COLOR: always
      GREENROOM_UI: skip
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      - name: Seeds
        env:
          ASKED: ${{ inputs.seeds }}
          NIGHT: ${{ github.run_number }}
          PART: ${{ matrix.part }}
        run: |
          from=$(( (NIGHT * 4 + PART) * 1000 ))
          export SIM_SEEDS="${ASKED:-$from..$(( from + 1000 ))}"
          echo "seeds $SIM_SEEDS"
          cargo test --lib no_seed_breaks -- --nocapture

  # The tests with other random input. A failure names the seed that repeats it.
  seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      TEST_SEED: ${{ github.run_number }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal --component clippy,rustfmt
          rustup default stable

      - run: bash tests/all.sh --full web rust browser schema

  speed:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
          fetch-depth: 0

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      # Until there is a release, the commit of a week ago stands in for it.
      - name: Writes beside the last release
        run: |
          other=$(git describe --tags --abbrev=0 2>/dev/null || git rev-list -1 --before='7 days ago' HEAD)
          python3 tests/bench/against.py "${other:-HEAD~1}" --least 0.9

  soak:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      - name: Ratios of times, and half an hour at the stated load
        run: |
          cargo build --release
          export GREENROOM_BIN=target/release/greenroom
          bash tests/gates/run.sh stress
          bash tests/gates/run.sh soak --minutes 30

      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: soak
          path: target/gates/report.*
          retention-days: 90

  # One release build for all steps of tests/nightly.sh.
  binary:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    outputs:
      steps: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      - run: cargo build --release --locked

      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: binary
          path: target/release/greenroom
          retention-days: 1

      - id: list
        run: |
          names=$(bash tests/nightly.sh --list)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  check:
    needs: binary
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.binary.outputs.steps) }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24

      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: binary
          path: target/release

      - name: Run the step
        env:
          GREENROOM_BIN: target/release/greenroom
          STEP: ${{ matrix.step }}
        run: |
          chmod +x "$GREENROOM_BIN"
          bash tests/nightly.sh "$STEP"

      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: nightly-${{ matrix.step }}
          path: |
            target/nightly
            tests/browser/shots
          retention-days: 90

  fuzz-targets:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - id: list
        run: |
          names=$(bash tests/fuzz/targets.sh)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  fuzz:
    needs: fuzz-targets
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        target: ${{ fromJSON(needs.fuzz-targets.outputs.names) }}
    env:
      GREENROOM_UI: skip
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: Rust nightly, for the coverage that the fuzzer steers by
        run: |
          rustup toolchain install nightly --profile minimal
          cargo +nightly install --locked cargo-fuzz

      - name: Use the dependency versions that are shipped
        run: cp Cargo.lock tests/fuzz/

      - name: Also start from compressed recordings
        if: matrix.target == 'sound'
        run: cp tests/speech/recordings/* tests/fuzz/corpus/sound/

      - name: Ten minutes
        run: >
          cargo +nightly fuzz run --fuzz-dir tests/fuzz --dev -s none ${{ matrix.target }} --
          -max_total_time=600 -rss_limit_mb=2048 -timeout=15

      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: find-${{ matrix.target }}
          path: tests/fuzz/artifacts

  upgrade:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      GREENROOM_UI: skip
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
          fetch-depth: 0

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      # Until there is a release, the commit of a week ago stands in for it.
      - name: Two releases in one cluster
        run: |
          former=$(git describe --tags --abbrev=0 2>/dev/null || git rev-list -1 --before='7 days ago' HEAD)
          cargo build --locked
          bash tests/packages/rolling.sh "${former:-HEAD~1}" target/debug/greenroom
