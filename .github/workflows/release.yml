# A tag `v1.2.3` becomes a signed draft release for both architectures. A maintainer publishes it,
# which starts image.yml. See docs/releasing.md.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # A job of its own, because a runner receives every secret that its job names.
  key:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    environment: release
    permissions: {}
    steps:
      - name: The signing key is set
        env:
          HAS_KEY: ${{ secrets.RELEASE_KEY != '' }}
        run: |
          if [ "$HAS_KEY" != true ]; then
            echo "The secret RELEASE_KEY is missing. Create it as docs/releasing.md describes." >&2
            exit 1
          fi

  test:
    needs: key
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      CARGO_TERM_COLOR: always
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - name: The tag, Cargo.toml and the changelog agree
        run: packaging/release.sh --preflight --tag "$GITHUB_REF_NAME"

      # The version in Cargo.toml, as in ci.yml, so that a new Clippy does not stop a release.
      - name: Rust
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"

      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      # As root, as in ci.yml.
      - name: First tier
        run: |
          trap 'sudo chown -R "$USER:" .' EXIT
          sudo --set-home env "PATH=$PATH" "CARGO_HOME=$HOME/.cargo" "RUSTUP_HOME=$HOME/.rustup" \
            "CARGO_BUILD_BUILD_DIR=$PWD/target" CI=true bash .ci/run

  second-tier:
    needs: test
    uses: ./.github/workflows/nightly.yml

  packages:
    needs: second-tier
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The oldest system that the packages are for: a program runs on no older C library than the one that it was built with.
    container: docker.io/library/rust:1-bookworm
    timeout-minutes: 120
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26

      - name: Packaging tools
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends rpm python3

      # Without the key: the build scripts of dependencies could read it.
      - name: Packages
        env:
          # The models' files suit both architectures, so one runner packs them.
          MODELS: ${{ matrix.runner == 'ubuntu-24.04' && 'yes' || '' }}
        run: |
          git config --global --add safe.directory "$PWD"
          packaging/release.sh --tag "$GITHUB_REF_NAME" --out packages --engine none ${MODELS:+--models}
          GREENROOM_BIN=target/dist/greenroom bash tests/gates/run.sh sizes --packages packages

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packages-${{ matrix.runner }}
          path: packages
          if-no-files-found: error
          retention-days: 7

  # On the runner itself, because the build's container has no container engine and cannot boot a
  # test machine.
  image:
    needs: packages
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: packages-${{ matrix.runner }}
          path: packages

      - name: Packaging tools
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends rpm

      - name: Run the packages on Ubuntu, and build and run the image
        run: packaging/release.sh --tag "$GITHUB_REF_NAME" --out packages --engine docker --reuse

      - name: Install the bundle as a service on Debian
        run: sudo bash tests/packages/first-hour.sh packages

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: image-${{ matrix.runner }}
          path: packages/*.image.tar
          if-no-files-found: error
          retention-days: 7

  # Holds the signing key, so it uses one action and runs nothing that was built.
  draft:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      actions: read
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - name: Download the packages and images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh run download "$GITHUB_RUN_ID" --dir artifacts --pattern 'packages-*' --pattern 'image-*'
          mkdir packages
          mv artifacts/*/greenroom* packages/

      - name: Sums, signatures, draft
        env:
          GH_TOKEN: ${{ github.token }}
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
          TAG: ${{ github.ref_name }}
        run: |
          for bundle in packages/*-airgap.tar; do
            name=$(basename "$bundle" .tar)
            tar -xf "$bundle" "$name"
            packaging/sign.sh "$name"
            tar --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(git log -1 --format=%ct)" -cf "$bundle" "$name"
            rm -r "$name"
          done
          packaging/sign.sh packages
          cat >notes.md <<END
          $(packaging/notes.sh "${TAG#v}" | sed "s|](docs/|]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$TAG/docs/|g")

          The container image is \`ghcr.io/${GITHUB_REPOSITORY,,}:${TAG#v}\`. This key signs the checksums:

              $(cat packages/signers)
          END
          flags=(--draft)
          if [[ $TAG == *-* ]]; then flags+=(--prerelease); fi
          gh release create "$TAG" "${flags[@]}" --verify-tag --title "Greenroom ${TAG#v}" --notes-file notes.md packages/*
