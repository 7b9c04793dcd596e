#!/usr/bin/env bash
# Fails if a binary needs a newer glibc than docs/handbook/install.md promises.
#
#   packaging/glibc.sh BINARY
set -euo pipefail
binary=${1:?a binary is needed}
# The version in Red Hat Enterprise Linux 9.
promised=GLIBC_2.34

symbols=$(objdump --dynamic-syms "$binary")
needed=$(grep -oE 'GLIBC_[0-9.]+' <<<"$promised $symbols" | sort -V | tail -1)
if [ "$needed" = "$promised" ]; then exit; fi

{
  echo "The binary needs glibc ${needed#GLIBC_}, but releases must run on ${promised#GLIBC_}."
  echo "Build on Debian 12, and avoid these functions:"
  grep -wF "$needed" <<<"$symbols" | awk '{ print "  " $NF }'
} >&2
exit 1
