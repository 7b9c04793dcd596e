#!/usr/bin/env bash
# Known faults in what others wrote: cargo-deny with the public database of advisories. Licences, bans and sources are
# asked too; without cargo-deny, `tests/architecture/supply.rs` has asked them already.
#
# Usage: supply.sh            exits with 77 (skipped) where the tool or its database cannot be had
#        supply.sh --must     fails there: the nightly run has a network
set -euo pipefail
cd "$(dirname "$0")/.."

without() {
  echo "skipped: known vulnerabilities in dependencies, because $1"
  [ "${must:-}" = yes ] && exit 1
  exit 77
}

must=no
[ "${1:-}" = --must ] && must=yes
command -v cargo-deny >/dev/null 2>&1 || without "cargo-deny is not installed (cargo install --locked cargo-deny)"
# cargo-deny finds .cargo/deny.toml by itself; its releases differ in where `--config` goes. It needs
# the crates of every platform, which a build does not download.
cargo fetch --locked || without "the crates cannot be fetched from here"
cargo deny --offline check licenses bans sources
timeout 120 cargo deny fetch db || without "the database cannot be fetched from here"
cargo deny --offline check advisories
