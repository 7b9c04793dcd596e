# The second tier of the tests, with a job for each step of tests/nightly.sh. release.yml also calls it.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_call:
  workflow_dispatch:
    inputs:
      seeds:
        description: "The simulation's seeds as from..to, instead of this night's"
        required: false

permissions:
  contents: read

jobs:
  # One release build for all steps of tests/nightly.sh.
  binary:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    outputs:
      steps: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - name: Rust stable
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable

      # build.rs builds the web app.
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      - run: cargo build --release --locked

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
        # It has a job for each target, below.
        exclude:
          - step: fuzz
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # Three steps build the last release.
          fetch-depth: 0

      # The version in Cargo.toml, as in ci.yml, so that a new Clippy does not stop a release.
      - name: Rust
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"

      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: binary
          path: target/binary

      # With these tools the package tests also check the SBOM.
      - name: Packaging tools
        if: matrix.step == 'packages'
        run: packaging/tools.sh

      # As root, because some tests mount file systems and create networks.
      - name: Run the step
        env:
          SEEDS: ${{ inputs.seeds }}
          STEP: ${{ matrix.step }}
        run: |
          trap 'sudo chown -R "$USER:" .' EXIT
          chmod +x target/binary/greenroom
          sudo --set-home env "PATH=$PATH" "CARGO_HOME=$HOME/.cargo" "RUSTUP_HOME=$HOME/.rustup" \
            GREENROOM_BIN=target/binary/greenroom "SIM_SEEDS=$SEEDS" CI=true bash tests/nightly.sh "$STEP"

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: nightly-${{ matrix.step }}
          path: |
            target/nightly
            target/gates
            tests/browser/shots
          retention-days: 90

  fuzz-targets:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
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
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - name: Rust and cargo-fuzz
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup default "$version"
          cargo install --locked cargo-fuzz

      # tests/nightly.sh checks for it before every step.
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      - name: Ten minutes
        env:
          FUZZ_TARGETS: ${{ matrix.target }}
        run: bash tests/nightly.sh fuzz

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: find-${{ matrix.target }}
          path: tests/fuzz/artifacts

  # The README's test command for a new user without sudo, on a machine with only the prerequisites.
  unprivileged:
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      # Reaps the children of the nodes that tests kill.
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      # The newest Rust, except before a release, which a new Clippy must not stop.
      - name: A user with Rust
        run: |
          version=stable
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          fi
          useradd --create-home --shell /bin/bash contributor
          cp -r . /home/contributor/greenroom
          chown -R contributor: /home/contributor
          su - contributor -c "curl -sSf https://sh.rustup.rs | sh -s -- -y --profile minimal --default-toolchain $version"

      - name: Default tests
        run: su - contributor -c 'bash greenroom/tests/all.sh'

      - name: No step was skipped
        run: |
          if grep '^skipped' /home/contributor/greenroom/target/steps/results; then exit 1; fi

      # Here, because releases are built on Debian 12 too.
      - name: The binary runs on the oldest supported glibc
        run: packaging/glibc.sh /home/contributor/greenroom/target/debug/greenroom
