#!/usr/bin/env bash
# Builds the packages for this machine's architecture, and runs a practice from each of them.
# It publishes nothing. docs/releasing.md has the steps around it.
#
#   packaging/release.sh [OPTION]...
#
#   --tag TAG        the tag to release [default: the commit's tag, if it has one]
#   --snapshot       accept unreleased changes, and add +snapshot to the packages' version
#                    [default for a version that ends in -dev]
#   --models         also download the recommended models, and pack each into its own file
#   --preflight      only check that the tag, Cargo.toml and the changelog agree
#   --reuse          check the packages of an earlier run, without compiling or packing
#   --out FOLDER     [default: target/packages/VERSION]
#   --engine NAME    podman, docker or none [default: the first that responds]
#   --key FILE       the SSH key that signs the checksums
#
# Passed to packaging/build.sh: --binary, --model, --content-model, --quick and --no-sbom.
# Relative paths start at the top of the repository.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/prerequisites.sh
# The path of the wrapper in .cargo/config.toml enters Cargo's hashes, and with them the binary.
export RUSTC_WORKSPACE_WRAPPER=""

version=$(sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml | head -1)
tag="" snapshot="" preflight="" reuse="" out="" engine="" key="" models="" build_options=()
binary=${CARGO_TARGET_DIR:-target}/dist/greenroom
while [ $# -gt 0 ]; do
  case $1 in
    --tag) tag=${2:?--tag needs a tag} && shift ;;
    --snapshot) snapshot=yes ;;
    --models) models=yes ;;
    --preflight) preflight=yes ;;
    --reuse) reuse=yes ;;
    --out) out=${2:?--out needs a folder} && shift ;;
    --engine) engine=${2:?--engine needs a name} && shift ;;
    --key | --binary | --model)
      [ -f "${2:-}" ] || fail "$1 needs a file, and '${2:-}' is not one"
      if [ "$1" = --key ]; then key=$2; fi
      if [ "$1" = --binary ]; then binary=$(realpath "$2"); fi
      build_options+=("$1" "$2") && shift
      ;;
    --content-model) build_options+=("$1" "${2:?$1 needs a name or a folder}") && shift ;;
    --quick | --no-sbom) build_options+=("$1") ;;
    -h | --help) sed -nE '2,/^[^#]/s/^# ?//p' packaging/release.sh && exit ;;
    *) fail "unknown option '$1'; see packaging/release.sh --help" ;;
  esac
  shift
done

refuse() { fail "$*"$'\n'"For packages that are not a release, use --snapshot."; }

verify_tag() {
  [ "$1" = "v$version" ] ||
    refuse "the tag is $1, but Cargo.toml has version $version; correct one of them"
}

verify_changelog() {
  local newest
  if packaging/notes.sh Unreleased >/dev/null 2>&1; then
    refuse "CHANGELOG.md has unreleased changes, which the notes of $version would omit;" \
      "move them under the new version's heading, and set that version in Cargo.toml"
  fi
  newest=$(awk '$1 == "##" && $2 != "Unreleased" { print $2; exit }' CHANGELOG.md)
  [ "$newest" = "$version" ] ||
    refuse "CHANGELOG.md starts with $newest, but Cargo.toml has version $version;" \
      "correct one of them"
  packaging/notes.sh "$version" >/dev/null 2>&1 ||
    refuse "the section $version of CHANGELOG.md is empty; write the release notes there"
}

verify_commit() {
  local head name released
  head=$(git rev-parse HEAD)
  for name in $(git tag --points-at HEAD 'v[0-9]*'); do verify_tag "$name"; done
  released=$(git rev-parse --quiet --verify "refs/tags/v$version^{commit}") || released=$head
  [ "$released" = "$head" ] ||
    refuse "v$version is the tag of another commit; check it out," \
      "or set a new version in Cargo.toml and CHANGELOG.md"
  git diff --quiet HEAD || refuse "the checkout has uncommitted changes; commit them"
}

check_packers() {
  has dpkg-deb || report_missing dpkg-deb "$(install_hint dpkg dpkg dpkg)"
  has rpmbuild || report_missing rpmbuild "$(install_hint rpm rpm-build rpm-tools)"
}

responds() { timeout 30 "$1" info >/dev/null 2>&1; }

choose_engine() {
  case $engine in
    "") for engine in podman docker none; do
      if [ "$engine" = none ] || responds "$engine"; then return; fi
    done ;;
    podman | docker)
      responds "$engine" || fail "\`$engine info\` fails; start the engine, or use --engine none"
      ;;
    none) ;;
    *) fail "unknown engine '$engine'; choose from: podman docker none" ;;
  esac
}

# The context has only the .deb, because an engine may copy all of it, and the models are large.
build_image() (
  context=$(mktemp -d)
  trap 'rm -r "$context"' EXIT
  cp "$out/greenroom_${version}_$deb_arch.deb" "$context"
  # Podman's default format has no health check.
  BUILDAH_FORMAT=docker "$engine" build --file packaging/Containerfile --tag "$image" \
    --build-arg "TARGETARCH=$deb_arch" --label "org.opencontainers.image.version=$version" \
    "$context"
)

if [ -n "$tag" ]; then verify_tag "$tag"; fi
if [[ $version == *-dev ]]; then
  [ -z "$tag" ] || fail "$version is a version between releases; remove -dev in Cargo.toml and the tag"
  snapshot=yes
fi
if [ -n "$snapshot" ]; then
  version+=+snapshot
elif [ -z "$reuse" ]; then
  verify_changelog
  # A source archive has no history.
  if [ -e .git ]; then verify_commit; fi
fi
if [ -n "$preflight" ]; then echo "$version is ready to build" && exit; fi

arch=$(uname -m)
case $arch in
  x86_64) deb_arch=amd64 ;;
  aarch64) deb_arch=arm64 ;;
  *) fail "packages are for x86_64 and aarch64; on $arch, use \`cargo install\`" ;;
esac
out=${out:-target/packages/$version}
image=greenroom:${version/+/-}
require python packers
choose_engine

if [ -z "$reuse" ]; then
  if [[ " ${build_options[*]} " != *" --binary "* ]]; then require rust compiler; fi
  require node
  mkdir -p "$out"
  packaging/build.sh --version "$version" --out "$out" "${build_options[@]}"
  # A build for one's own distribution may need its glibc. A tagged release may not.
  if ! packaging/glibc.sh "$binary"; then
    [ -z "$tag" ] || fail "$tag would not start on every supported system"
    echo "These packages suit only systems with that glibc or a newer one." >&2
  fi
  if [ -n "$models" ]; then packaging/models.sh "$binary" "$version" "$out"; fi
fi
# Only packages that pass get checksums.
rm -f "$out"/SHA256SUMS{,.sig} "$out/greenroom-$version-$arch.image.tar"
python3 tests/packages/smoke.py packages "$version" "$out"
if [ "$engine" = none ]; then
  echo "No container engine is in use, so the image was neither built nor run."
else
  build_image
  python3 tests/packages/smoke.py image "$version" "$engine" "$image"
  "$engine" save --output "$out/greenroom-$version-$arch.image.tar" "$image"
fi
packaging/sign.sh "$out" "$key"
echo "Greenroom $version passed its checks, and is in $out"
