# shellcheck shell=bash
# Functions that install what the tests need. tests/all.sh and tests/lint.sh source this file from
# the top of the repository. Each function does nothing if its packages are already installed.

# Debian keeps nginx, apache2 and ip in folders that only root has in PATH.
export PATH="$PATH:/usr/sbin:/sbin"

fail() {
  echo "error: $*" >&2
  exit 1
}

has() { command -v "$1" >/dev/null 2>&1; }

require_node() {
  if ! has node || ! has npm; then fail "install Node 20.19 or newer, with npm"; fi
  node -e 'const [major, minor] = process.versions.node.split(".").map(Number);
    process.exit(major > 20 || (major === 20 && minor >= 19) ? 0 : 1)' ||
    fail "Node $(node --version) is too old; install 20.19 or newer"
}

install_apt() {
  has apt-get || fail "install the equivalents of these Debian packages: $*"
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o Acquire::Retries=3)
  apt+=(-o DPkg::Lock::Timeout=300)
  if [ "$(id -u)" != 0 ]; then
    has sudo || fail "run as root first: apt-get update && apt-get install $*"
    apt=(sudo "${apt[@]}")
  fi
  echo "installing $*"
  # One unreachable third-party source fails the update, but need not fail the installation.
  "${apt[@]}" update || echo "warning: apt-get update failed" >&2
  "${apt[@]}" install -y --no-install-recommends "$@" >/dev/null || fail "cannot install $*"
}

# install_commands COMMAND:PACKAGE[,PACKAGE]...
install_commands() {
  local pair names missing=()
  for pair in "$@"; do
    if has "${pair%%:*}"; then continue; fi
    IFS=, read -ra names <<<"${pair#*:}"
    missing+=("${names[@]}")
  done
  if [ "${#missing[@]}" -gt 0 ]; then install_apt "${missing[@]}"; fi
}

# Debian ships Python without the module that creates virtual environments.
install_python() {
  python3 -c 'import ensurepip' 2>/dev/null || install_apt python3 python3-venv
  python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))' ||
    fail "$(python3 --version) is too old; install 3.10 or newer"
}

# install_pip VENV REQUIREMENTS. The stamp has the path because a moved environment does not work.
install_pip() {
  local stamp
  stamp="$PWD $(python3 --version) $(sha256sum <"$2")"
  if [ "$(cat "$1/stamp" 2>/dev/null)" = "$stamp" ]; then return; fi
  python3 -m venv --clear "$1"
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
