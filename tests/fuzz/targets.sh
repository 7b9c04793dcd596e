#!/usr/bin/env bash
# Prints the names of the fuzz targets as a JSON array, for the nightly workflow's matrix.
set -euo pipefail
cd "$(dirname "$0")/fuzz_targets"
files=(*.rs)
names=$(printf '"%s",' "${files[@]%.rs}")
echo "[${names%,}]"
