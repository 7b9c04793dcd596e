#!/bin/sh
# What a machine needs besides Greenroom's files: its user, its settings, a service that runs. Packages call it, and
# so does install.sh. It is at hand as /usr/lib/greenroom/service:
#
#   service settings NAME [PROXY]...  makes the user, and writes the settings if there are none; an empty name is the
#                                     machine's own
#   service start                     starts it, now and with the machine, and says how to go on
#   service restart                   the same, where the settings may name other ports now
#   service upgraded                  starts it anew if it runs
#   service stop                      stops it for good
#   service purge                     removes data, settings and user
set -eu
# A command looks for settings where it is started.
cd /
settings=/etc/greenroom/greenroom.toml
sockets="greenroom.socket greenroom-redirect.socket"

say() { printf '%s\n' "$@" >&2; }

# Starts or restarts, and waits a minute at most: a node with much to read takes longer. Debian lets an administrator
# say that installing starts nothing; its own command knows that.
systemd() {
  timeout 60 "$(command -v deb-systemd-invoke || command -v systemctl)" "$@" >/dev/null 2>&1 || true
}

user() {
  getent group greenroom >/dev/null || groupadd --system greenroom
  getent passwd greenroom >/dev/null || useradd --system --gid greenroom --comment Greenroom \
    --home-dir /var/lib/greenroom --no-create-home --shell /usr/sbin/nologin greenroom
  install -d -m 0755 /etc/greenroom
  install -d -m 0700 -o greenroom -g greenroom /var/lib/greenroom
}

settings() {
  user
  if [ -e "$settings" ]; then return; fi
  name=${1:-$(hostname -f 2>/dev/null || uname -n)}
  shift
  for proxy in "$@"; do
    shift
    set -- "$@" --proxy "$proxy"
  done
  # Settings of this shell are not the service's.
  if ! said=$(env -i PATH="$PATH" greenroom --config "$settings" --data-dir /var/lib/greenroom \
    config init --name "$name" "$@" 2>&1); then
    say "$said" "" "Greenroom is installed but not configured. Run these commands with your hostname:" \
      "  sudo /usr/lib/greenroom/service settings NAME" \
      "  sudo /usr/lib/greenroom/service start" \
      "If you use a reverse proxy, add its address after the hostname."
    return
  fi
  # Webhooks and issuers may have secrets in it.
  chown root:greenroom "$settings"
  chmod 0640 "$settings"
}

# The sockets for the ports that tls.acme.domain implies.
acme_sockets() {
  grep -Eq '^((tls\.)?acme\.)?domain *=' "$settings" || return 0
  shown=$(env -i PATH="$PATH" greenroom --config "$settings" config show) || return 0
  if echo "$shown" | grep -q '^listen = ".*:443"'; then printf 'greenroom.socket '; fi
  if echo "$shown" | grep -q '^tls.redirect_listen = ".*:80"'; then printf 'greenroom-redirect.socket'; fi
}

start() {
  if ! [ -e "$settings" ]; then return; fi
  chown root:greenroom "$settings"
  if ! command -v systemctl >/dev/null; then
    say "systemd was not found. Start Greenroom with" "  runuser -u greenroom -- greenroom serve"
    return
  fi
  # Behind a proxy the ports are the proxy's.
  if ! grep -Eq '^listen *= *".*:443"' "$settings"; then
    systemctl --quiet disable $sockets 2>/dev/null || true
    sockets=$(acme_sockets)
  fi
  systemctl --quiet enable greenroom.service $sockets
  if ! [ -d /run/systemd/system ]; then
    say "Greenroom will start at boot."
    return
  fi
  systemctl daemon-reload
  systemd start $sockets greenroom.service
  if systemctl --quiet is-active greenroom.service; then
    running
  else
    say "Greenroom is not running yet. To see why:" "  systemctl status greenroom $sockets"
  fi
}

running() {
  say "Calls use UDP and TCP port 7490 unless media.listen is set. Allow it in your firewall."
  url=$(sed -n 's/^public_url *= *"\(.*\)".*/\1/p' "$settings")
  # The folder is the service's, so root follows no link that may lie in it.
  token=$(runuser -u greenroom -- cat /var/lib/greenroom/setup-token 2>/dev/null || true)
  if [ -n "$token" ]; then
    say "" "Greenroom is running. To set it up, open this one-time link in a browser:" "" \
      "  $url/setup#$token" ""
  else
    say "Greenroom is running at $url"
  fi
}

# A port that is open stays open, whatever the settings say now, and then a proxy cannot have it.
restart() {
  if [ -d /run/systemd/system ]; then systemctl stop $sockets greenroom.service; fi
  start
}

upgraded() {
  if ! [ -d /run/systemd/system ]; then return; fi
  systemctl daemon-reload
  if systemctl --quiet is-active greenroom.service; then systemd restart greenroom.service; fi
}

stop() {
  if ! command -v systemctl >/dev/null; then return; fi
  if [ -d /run/systemd/system ]; then systemctl stop $sockets greenroom.service; fi
  systemctl --quiet disable greenroom.service $sockets
}

purge() {
  # A disk of its own is emptied and stays.
  rm -rf /var/lib/greenroom /etc/greenroom /etc/systemd/system/greenroom.service.d || true
  if getent passwd greenroom >/dev/null; then userdel greenroom || true; fi
  if getent group greenroom >/dev/null; then groupdel greenroom || true; fi
}

case "${1:-}" in
  settings | start | restart | upgraded | stop | purge) "$@" ;;
  *)
    say "usage: service settings NAME [PROXY]... | start | restart | upgraded | stop | purge"
    exit 2
    ;;
esac
