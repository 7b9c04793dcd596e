#!/usr/bin/env bash
# The CPU time of a first quick build, without the web app: HEAD against another commit.
#
#   bash tests/bench/first_build.sh COMMIT
set -euo pipefail
control=${1:?name the commit to compare with}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export GREENROOM_UI=skip CARGO_TARGET_DIR=$work/tree/target CARGO_BUILD_BUILD_DIR=$work/tree/target
TIMEFORMAT='%U %S'

for commit in "$control" HEAD; do
  mkdir "$work/tree"
  git archive "$commit" | tar -x -C "$work/tree"
  (
    cd "$work/tree"
    cargo fetch --locked --quiet
    { time cargo build --locked --quiet 2>&3; } 3>&2 2>>"$work/times"
  )
  rm -rf "$work/tree"
done

awk '{ s[NR] = $1 + $2 } END { printf "%.0f CPU seconds against %.0f: %.2f\n", s[2], s[1], s[2] / s[1] }' "$work/times"
