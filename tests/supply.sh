#!/usr/bin/env bash
# Checks the dependencies against .cargo/deny.toml with cargo-deny.
#
# Usage: supply.sh            licences, bans and sources
#        supply.sh --must     also advisories; fails if their database cannot be downloaded
set -euo pipefail
cd "$(dirname "$0")/.."

# cargo-deny finds .cargo/deny.toml by itself; its releases differ in where `--config` goes. It needs
# the crates of every platform, which a build does not download.
cargo fetch --locked --quiet
cargo deny --offline check licenses bans sources
if [ "${1:-}" = --must ]; then
  timeout 120 cargo deny fetch db
  cargo deny --offline check advisories
fi
