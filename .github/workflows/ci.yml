# Runs the same test command as a contributor's machine, on every pull request and on main.
name: ci

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

# A newer push to a pull request makes the older run pointless; each commit of main is judged.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    # Enough for a build from nothing and all tests; a test that hangs does not hold a runner.
    timeout-minutes: 90
    env:
      CARGO_TERM_COLOR: always
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      # The version in Cargo.toml, so that a new Clippy fails no unrelated change.
      - name: Rust
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"
          echo "RUST_RELEASE=$(rustc --version | cut -d ' ' -f 2)" >> "$GITHUB_ENV"

      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 20

      # Compiled dependencies are most of a build. Another compiler cannot use them, so its release
      # is in the key; the cache of an older lock file is still a good start.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cargo/registry/index
            ~/.cargo/registry/cache
            ~/.cargo/git/db
            target
          key: cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-${{ hashFiles('Cargo.lock') }}
          restore-keys: cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-

      # As root, because some Rust tests mount file systems and create networks. The cache and the
      # artifacts are read by the runner's user afterwards.
      - name: All tests
        run: |
          trap 'sudo chown -R "$USER:" . ~/.cargo' EXIT
          sudo --set-home env "PATH=$PATH" "CARGO_HOME=$HOME/.cargo" "RUSTUP_HOME=$HOME/.rustup" \
            "CARGO_BUILD_BUILD_DIR=$PWD/target" CI=true bash .ci/run

      # What the pages looked like matters most when a test has failed.
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: shots
          path: tests/browser/shots
          if-no-files-found: warn
          retention-days: 14

      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: gates
          path: |
            target/gates/report.md
            target/gates/report.json
          if-no-files-found: warn
          retention-days: 30

  # The README's test command for a new user without sudo, on a machine with only the prerequisites.
  unprivileged:
    runs-on: ubuntu-24.04
    container:
      image: node:${{ matrix.node }}-bookworm
      # Reaps the children of the nodes that tests kill.
      options: --init
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false

      - name: A user with Rust
        run: |
          useradd --create-home --shell /bin/bash contributor
          cp -r . /home/contributor/greenroom
          chown -R contributor: /home/contributor
          su - contributor -c 'curl -sSf https://sh.rustup.rs | sh -s -- -y --profile minimal'

      - name: Default tests
        run: su - contributor -c 'bash greenroom/tests/all.sh'

      - name: No step was skipped
        run: |
          if grep '^skipped' /home/contributor/greenroom/target/steps/results; then exit 1; fi

      # Here, because releases are built on Debian 12 too.
      - name: The binary runs on the oldest supported glibc
        run: packaging/glibc.sh /home/contributor/greenroom/target/debug/greenroom

  # What people build first. The tests above run on an unoptimised build, and some faults of a source are
  # seen by an optimising compiler only.
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      CARGO_TERM_COLOR: always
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
          node-version: 20

      - name: Build
        run: cargo build --release --locked

      - name: Its size
        run: GREENROOM_BIN=target/release/greenroom bash tests/gates/run.sh sizes
