# shellcheck shell=bash
# Finds Chromium, or installs it into target without root. Source tests/install.sh first.

# Prints the path of one that starts. A snap will not do: it cannot read the tests' temporary files.
find_chromium() {
  local name version names=(chromium chromium-browser google-chrome "${unpacked:?}/bin/chromium")
  if [ -n "${CHROMIUM_BIN:-}" ]; then names=("$CHROMIUM_BIN"); fi
  for name in "${names[@]}"; do
    version=$("$name" --version 2>/dev/null) || continue
    if [[ $version != *snap* ]]; then command -v "$name" && return; fi
  done
  return 1
}

check_chromium_setting() {
  if [ -z "${CHROMIUM_BIN:-}" ] || find_chromium >/dev/null; then return; fi
  report_missing "Chromium or Chrome at CHROMIUM_BIN ($CHROMIUM_BIN is a snap or does not start)" \
    "correct the path, or run: unset CHROMIUM_BIN"
}

# Ubuntu packages Chromium only as a snap.
is_ubuntu() { grep -qsE '^ID(_LIKE)?=.*ubuntu' /etc/os-release; }

chromium_hint() {
  if is_ubuntu; then
    echo "(cd tests/browser && npm ci && npx playwright-core install chrome)"
  else
    install_hint chromium chromium chromium
  fi
}

unpack_debian_chromium() {
  local name
  unpack_apt chromium chromium-common chromium-headless-shell fonts-dejavu-core || return 1
  for name in chromium-headless-shell chromium; do
    write_launcher "$name" "$unpacked/root/usr/lib/chromium/$name" || return 1
  done
}

download_playwright_chromium() {
  local program playwright=./tests/browser/node_modules/playwright-core
  local -x PLAYWRIGHT_BROWSERS_PATH=$unpacked/playwright
  timeout 600 node "$playwright/cli.js" install --no-shell chromium || return 1
  program=$(node -p "require('$playwright').chromium.executablePath()")
  # A server lacks the desktop's libraries. Newer distributions add "t64" to some of their names.
  if ! "$program" --version >/dev/null 2>&1; then
    unpack_apt '^lib(gtk-3-0|asound2)(t64)?$' libnss3 libgbm1 fonts-dejavu-core || return 1
  fi
  write_launcher chromium "$program"
}

# Succeeds if there is a Chromium afterwards. Needs the packages of tests/browser.
install_chromium() {
  if find_chromium >/dev/null; then return; fi
  { ! is_ubuntu && unpack_debian_chromium; } || download_playwright_chromium || return 1
  find_chromium >/dev/null
}
