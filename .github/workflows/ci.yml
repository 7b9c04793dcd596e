# Runs the first tier of the tests on every pull request and on main. nightly.yml runs the second.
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
    # Longer than the tests' own limit, so that the cache is saved after that too.
    timeout-minutes: 110
    env:
      CACHED: |
        ~/.cargo/registry/index
        ~/.cargo/registry/cache
        ~/.cargo/git/db
        target
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      # The version in Cargo.toml, so that a new Clippy fails no unrelated change.
      - name: Rust
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"
          echo "RUST_RELEASE=$(rustc --version | cut -d ' ' -f 2)" >> "$GITHUB_ENV"

      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      # Compiled dependencies are most of a build. Another compiler cannot use them, so its release
      # is in the key; the cache of an older lock file is still a good start.
      - id: cache
        uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ${{ env.CACHED }}
          key: cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-${{ hashFiles('Cargo.lock') }}-success
          restore-keys: |
            cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-${{ hashFiles('Cargo.lock') }}-
            cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-

      # As root, because some Rust tests create networks and change user.
      - name: First tier
        timeout-minutes: 90
        run: |
          sudo --set-home env "PATH=$PATH" "CARGO_HOME=$HOME/.cargo" "RUSTUP_HOME=$HOME/.rustup" \
            "CARGO_BUILD_BUILD_DIR=$PWD/target" CI=true bash .ci/run

      - name: Let the runner's user read the results
        if: always()
        run: sudo chown -R "$USER:" . ~/.cargo

      # A cache never changes, and that of a failed job may be incomplete. So each has its own key.
      - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: ${{ env.CACHED }}
          key: cargo-${{ runner.os }}-${{ env.RUST_RELEASE }}-${{ hashFiles('Cargo.lock') }}-${{ job.status }}

      # What the pages looked like matters most when a test has failed.
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: shots
          path: tests/browser/shots
          if-no-files-found: warn
          retention-days: 14

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: gates
          path: |
            target/gates/quality.md
            target/gates/quality.json
          if-no-files-found: warn
          retention-days: 30
