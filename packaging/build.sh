#!/usr/bin/env bash
# Makes what a release consists of, from one binary: .deb, .rpm, .tar.gz, the list of what is in it (CycloneDX), the
# licences, and a bundle with all of that, the models and the handbook for machines without a way out.
#
#   packaging/build.sh [--version V] [--binary PATH] [--model FILE] [--out DIR] [--key FILE]
#                      [--content-model SOURCE] [--only deb,rpm,tar,bundle] [--quick] [--no-sbom]
#
# Without --binary it builds one (profile dist). --key, or its text in RELEASE_KEY, is an SSH key that signs the sums.
# --model is a speech model file. --content-model is a folder or name that `greenroom model install content` accepts.
# --no-sbom leaves the SBOM and the licence notices empty, and so needs none of packaging/tools.sh. Never ship that.
# --quick packs with little effort, for tests. Needs: dpkg-deb, rpmbuild (Debian: rpm), node, cargo, binutils.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() {
  printf '%s\n' "$@" >&2
  exit 2
}

version="" binary="" model="" content_model="" out=target/packages key="" only=deb,rpm,tar,bundle quick="" sbom=yes
while [ $# -gt 0 ]; do
  case "$1" in
    --version) version=$2 && shift ;;
    --binary) binary=$(realpath "$2") && shift ;;
    --model) model=$(realpath "$2") && shift ;;
    --content-model) content_model=$2 && shift ;;
    --out) out=$2 && shift ;;
    --key) key=$(realpath "$2") && shift ;;
    --only) only=$2 && shift ;;
    --quick) quick=yes ;;
    --no-sbom) sbom="" ;;
    *) fail "$1 is not known here; the first lines of packaging/build.sh say what is" ;;
  esac
  shift
done
wanted() { [[ ",$only," == *",$1,"* ]]; }
if wanted rpm; then command -v rpmbuild >/dev/null || fail "rpmbuild is missing. Next: apt-get install rpm"; fi
version=${version:-$(sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml | head -1)}
# The same sources give the same packages.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH
# What a shell sets for Greenroom is not for the program that prints its own manual.
for name in $(compgen -e | grep '^GREENROOM_' || true); do unset "$name"; done

# Before the long build, and also with --no-sbom, so that the package tests notice an outdated list.
node --input-type=module -e '(await import("./packaging/linked.mjs")).checkReviewed()'

export PATH="$PWD/target/tools/bin:$PATH"
if [ "$sbom" ] || [ -z "$binary" ]; then packaging/tools.sh; fi
if [ -z "$binary" ]; then
  cargo auditable build --locked --profile dist
  binary=$(realpath "${CARGO_TARGET_DIR:-target}/dist/greenroom")
fi
case "$(od -An -tx1 -j18 -N1 "$binary" | tr -d ' ')" in
  3e) arch=x86_64 deb_arch=amd64 ;;
  b7) arch=aarch64 deb_arch=arm64 ;;
  *) fail "$binary is no program for x86_64 or aarch64" ;;
esac

mkdir -p "$out"
out=$(realpath "$out")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
# The handbook with what its pages lead to.
handbook=(docs/handbook docs/reference docs/settings.md docs/evaluation.md docs/performance.md)
level=$(find migrations/state -name '*.sql' ! -name '*.down.sql' | wc -l)
# A `~` sorts a pre-release before its release. File names keep the `-`, because GitHub renames
# files with a `~`, which would then not match SHA256SUMS.
package_version=${version//-/\~}
deb_file=greenroom_${version}_$deb_arch.deb
rpm_file=greenroom-$version-1.$arch.rpm
deb_effort=(-Zxz) rpm_effort=w19 gzip_effort=-9
if [ "$quick" ]; then deb_effort=(-Zgzip -z1) rpm_effort=w1 gzip_effort=-1; fi
# Compression saves a test time only if a bundle's checksums read the package again.
if [ "$quick" ] && ! wanted bundle; then deb_effort=(-Znone); fi

# Puts the version, the level and the texts that several scripts share into one of them.
fill() {
  sed -e "/^@before@$/{r packaging/before.sh
d}" -e "/^@purge@$/{r $work/purge.sh
d}" "$1" | sed -e "s/@version@/$version/g; s/@level@/$level/g"
}

lay_out() {
  local program=$root/usr/bin/greenroom
  install -D -m 755 "$binary" "$program"
  strip "$program"
  install -D -m 755 packaging/service.sh "$root/usr/lib/greenroom/service"
  install -d "$root/usr/lib/systemd/system" "$root/usr/share/man/man1"
  install -m 644 systemd/*.service systemd/*.socket "$root/usr/lib/systemd/system/"
  install -D -m 644 -t "$root/usr/lib/firewalld/services" packaging/firewalld/*.xml
  "$program" man "$root/usr/share/man/man1" >/dev/null
  gzip -9n "$root"/usr/share/man/man1/*
  local shells=(bash-completion/completions/greenroom zsh/site-functions/_greenroom
    fish/vendor_completions.d/greenroom.fish)
  for file in "${shells[@]}"; do
    install -d "$(dirname "$root/usr/share/$file")"
    "$program" completions "$(expr "$file" : '\([a-z]*\)')" >"$root/usr/share/$file"
  done
  local doc=$root/usr/share/doc/greenroom
  install -d "$doc"
  # Every package of one binary has the same list.
  local sum bill
  sum=${sbom:+$(sha256sum "$program" | cut -c 1-16)}
  bill=target/bill/$sum
  if [ -z "$sbom" ]; then
    bill=$work/empty
    mkdir "$bill"
    touch "$bill/NOTICES.txt" "$bill/sbom.cdx.json"
  elif ! [ -e "$bill/NOTICES.txt" ]; then
    rm -rf target/bill
    mkdir -p "$bill"
    node packaging/bill.mjs "$program" "$arch-unknown-linux-gnu" "$bill"
  fi
  cp "$bill/NOTICES.txt" "$bill/sbom.cdx.json" "$work/"
  cp "$bill/NOTICES.txt" "$bill/sbom.cdx.json" CHANGELOG.md "$doc/"
  gzip -9n "$doc"/*
  cp -r "${handbook[@]}" packaging/grafana "$doc/"
  find "$root" -type d -exec chmod 755 {} +
  find "$root" -type f ! -perm -u+x -exec chmod 644 {} +
}

settle() { find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +; }

deb() {
  local tree=$work/deb libc maintainer="The Greenroom contributors <packages@greenroom.example.org>"
  cp -a "$root" "$tree"
  mv "$tree/usr/share/zsh/site-functions" "$tree/usr/share/zsh/vendor-completions"
  install -d "$tree/DEBIAN"
  for script in config preinst postinst prerm postrm; do
    fill "packaging/deb/$script" >"$tree/DEBIAN/$script"
    chmod 755 "$tree/DEBIAN/$script"
  done
  cp packaging/deb/templates "$tree/DEBIAN/"
  cp packaging/deb/copyright "$tree/usr/share/doc/greenroom/"
  gzip -9n >"$tree/usr/share/doc/greenroom/changelog.gz" <<END
greenroom ($package_version) stable; urgency=medium

  * CHANGELOG.md.gz says what is new.

 -- $maintainer  $(date -uRd "@$SOURCE_DATE_EPOCH")
END
  libc=$(objdump -T "$binary" | grep -o 'GLIBC_[0-9.]*' | sort -Vu | tail -1)
  cat >"$tree/DEBIAN/control" <<END
Package: greenroom
Version: $package_version
Architecture: $deb_arch
Maintainer: $maintainer
Installed-Size: $(du -sk "$tree/usr" | cut -f 1)
Depends: libc6 (>= ${libc#GLIBC_}), libgcc-s1, debconf (>= 0.5) | debconf-2.0, passwd
Recommends: ca-certificates
Section: web
Priority: optional
Description: Self-hosted platform for interview practice and hiring
 Candidates practise and organisations interview, on their own machines: web
 app, rooms, replicated store and scoring engine in one program. It needs no
 other service and no internet.
END
  (cd "$tree" && find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  settle "$tree"
  dpkg-deb --root-owner-group "${deb_effort[@]}" --build "$tree" "$out/$deb_file"
}

rpm() {
  fill packaging/rpm/greenroom.spec >"$work/greenroom.spec"
  settle "$root"
  rpmbuild --quiet -bb --target "$arch" --define "_topdir $work/rpm" --define "_rpmdir $out" \
    --define "_rpmfilename $rpm_file" --define "laid_out $root" \
    --define "told_version $package_version" --define "_binary_payload $rpm_effort.zstdio" \
    "$work/greenroom.spec"
}

tarball() {
  local name=greenroom-$version-$arch
  install -d "$work/$name"
  cp -a "$root" "$work/$name/root"
  fill packaging/install.sh >"$work/$name/install.sh"
  chmod 755 "$work/$name/install.sh"
  cp LICENSE "$work/NOTICES.txt" "$work/$name/"
  settle "$work/$name"
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -cf - "$name" |
    gzip -n "$gzip_effort" >"$out/$name.tar.gz"
}

bundle() {
  local name=greenroom-$version-$arch-airgap
  install -d "$work/$name"
  cp "$out/$deb_file" "$out/$rpm_file" \
    "$out/greenroom-$version-$arch.tar.gz" "$work/NOTICES.txt" "$work/sbom.cdx.json" LICENSE "$work/$name/"
  cp -r "${handbook[@]}" "$work/$name/"
  fill packaging/airgap.txt >"$work/$name/README.txt"
  if [ -n "$model" ]; then node packaging/add-model.mjs "$binary" "$work/$name" speech "$model"; else
    echo "No --model was given, so the bundle has no speech model." >&2
  fi
  if [ -n "$content_model" ]; then node packaging/add-model.mjs "$binary" "$work/$name" content "$content_model"; else
    echo "No --content-model was given, so the bundle has no content model." >&2
  fi
  chmod -R u=rwX,go=rX "$work/$name"
  packaging/sign.sh "$work/$name" "$key"
  settle "$work/$name"
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -cf "$out/$name.tar" "$name"
}

sed -n '/^purge() {$/,/^}$/p' packaging/service.sh >"$work/purge.sh"
lay_out
if wanted deb; then deb; fi
if wanted rpm; then rpm; fi
if wanted tar; then tarball; fi
if wanted bundle; then bundle; fi
cp "$work/sbom.cdx.json" "$out/greenroom-$version-$arch.sbom.cdx.json"
ls -l "$out"
