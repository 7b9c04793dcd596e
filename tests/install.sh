# shellcheck shell=bash
# Functions that install what the tests need. Scripts source this file from the top of the
# repository. Each function does nothing if its packages are already installed.
. tests/prerequisites.sh

# Without root, the distribution's packages are unpacked here.
unpacked=$PWD/target/system
# Debian keeps nginx, apache2 and ip in folders that only root has in PATH.
export PATH="$PATH:/usr/sbin:/sbin:$unpacked/bin"

# install_apt PACKAGE... installs for the whole system, as root or through sudo.
install_apt() {
  has apt-get || fail "install the equivalents of these Debian packages: $*"
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o Acquire::Retries=3)
  apt+=(-o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-unsafe-io)
  if ! is_root; then apt=(sudo "${apt[@]}"); fi
  echo "installing $*"
  # One unreachable third-party source fails the update, but need not fail the installation.
  "${apt[@]}" update || echo "warning: apt-get update failed" >&2
  "${apt[@]}" install -y --no-install-recommends "$@" >/dev/null || fail "cannot install $*"
}

# install_commands COMMAND:PACKAGE[,PACKAGE]... fails unless each command exists afterwards.
install_commands() {
  local pair names missing=()
  for pair in "$@"; do
    if has "${pair%%:*}"; then continue; fi
    IFS=, read -ra names <<<"${pair#*:}"
    missing+=("${names[@]}")
  done
  if [ "${#missing[@]}" -gt 0 ]; then install_apt "${missing[@]}"; fi
  for pair in "$@"; do has "${pair%%:*}" || fail "${pair#*:} did not install ${pair%%:*}"; done
}

# unpack_apt PACKAGE... unpacks packages, and the dependencies that the system lacks, into target.
# It needs no root, because APT gets package lists and a cache of its own.
unpack_apt() {
  has apt-get || return 1
  local file state=$unpacked/apt
  local apt=(apt-get -qq -o Acquire::Retries=3 -c "$state/apt.conf")
  mkdir -p "$state/lists/partial" "$state/archives/partial"
  # The system's hooks would write outside the checkout.
  cat >"$state/apt.conf" <<EOF
Dir::State::Lists "$state/lists";
Dir::Cache "$state";
Debug::NoLocking "true";
#clear APT::Update;
EOF
  echo "unpacking $* into target/system"
  if [ -z "$(find "$state" -maxdepth 1 -name updated -mmin -60)" ]; then
    "${apt[@]}" update --error-on=any && touch "$state/updated"
  fi
  "${apt[@]}" install -y --download-only --reinstall --no-install-recommends "$@" || return 1
  for file in "$state"/archives/*.deb; do
    dpkg-deb --extract "$file" "$unpacked/root" && rm "$file" || return 1
  done
}

# write_launcher NAME PROGRAM puts a program on PATH, with the unpacked libraries and fonts.
write_launcher() {
  local libraries root=$unpacked/root
  [ -x "$2" ] || return 1
  libraries=lib/$(uname -m)-linux-gnu
  mkdir -p "$unpacked/bin"
  cat >"$unpacked/fonts.conf" <<EOF
<fontconfig>
  <dir>/usr/share/fonts</dir>
  <dir prefix="relative">root/usr/share/fonts</dir>
  <include ignore_missing="yes">/etc/fonts/conf.d</include>
  <cachedir>$unpacked/font-cache</cachedir>
</fontconfig>
EOF
  printf '#!/usr/bin/env bash\nLD_LIBRARY_PATH=%q FONTCONFIG_FILE=%q exec %q "$@"\n' \
    "$root/usr/$libraries:$root/usr/$libraries/pulseaudio:$root/$libraries" \
    "$unpacked/fonts.conf" "$2" >"$unpacked/bin/$1"
  chmod +x "$unpacked/bin/$1"
}

# unpack_commands COMMAND:PACKAGE... does not fail: the tests that lack a command report a skip.
unpack_commands() {
  local pair name
  for pair in "$@"; do
    name=${pair%%:*}
    if has "$name"; then continue; fi
    if unpack_apt "${pair#*:}" && write_launcher "$name" "$unpacked/root/usr/bin/$name"; then
      continue
    fi
    echo "warning: cannot install $name (Debian: ${pair#*:}); its checks will be skipped" >&2
  done
}

# install_conda COMMAND PACKAGE installs a program that Debian lacks from conda-forge, into target.
install_conda() {
  local conda prefix=$PWD/target/$2
  if has "$1"; then return; fi
  if [ ! -x "$prefix/bin/$1" ]; then
    conda=$(command -v micromamba || command -v conda) ||
      fail "$2 is not installed; put $1, micromamba or conda on PATH"
    "$conda" create -qy --prefix "$prefix" --override-channels -c conda-forge "$2"
  fi
  write_launcher "$1" "$prefix/bin/$1"
}

# Debian ships Python without the module that puts pip into a virtual environment.
create_venv() {
  if python3 -c 'import ensurepip' 2>/dev/null; then
    python3 -m venv --clear "$1"
    return
  fi
  unpack_apt python3-pip-whl ||
    fail "Python has no pip; run: $(install_hint python3-venv python3-pip python-pip)"
  local wheels=("$unpacked"/root/usr/share/python-wheels/pip-*.whl)
  python3 -m venv --clear --without-pip "$1"
  "$1/bin/python" "${wheels[0]}/pip" install --quiet --no-index "${wheels[0]}"
}

# install_pip VENV REQUIREMENTS. The stamp has the path because a moved environment does not work.
install_pip() {
  local stamp
  stamp="$PWD $(python3 --version) $(sha256sum <"$2")"
  if [ "$(cat "$1/stamp" 2>/dev/null)" = "$stamp" ]; then return; fi
  create_venv "$1"
  "$1/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement "$2"
  echo "$stamp" >"$1/stamp"
}

# install_npm FOLDER. npm writes node_modules/.package-lock.json when an installation is complete.
install_npm() {
  local installed=$1/node_modules/.package-lock.json
  if [ "$installed" -nt "$1/package-lock.json" ] && [ "$installed" -nt "$1/package.json" ]; then
    return
  fi
  (cd "$1" && npm ci --no-audit --no-fund --loglevel=error)
}

# install_speech MODEL fetches a speech model and the recordings, one of them with pip.
install_speech() {
  install_pip target/smtp tests/browser/requirements.txt
  node tests/speech/model.mjs --model "$1"
  PATH=$PWD/target/smtp/bin:$PATH node tests/speech/corpus.mjs
  if [ ! -d target/speech/corpus/austen ] || [ ! -d target/speech/corpus/dickens ]; then
    fail "some recordings could not be fetched; check that pip and apt-get reach their registries"
  fi
}
