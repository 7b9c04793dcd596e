#!/usr/bin/env bash
# Packs each model into an archive of its own, with its licences. An archive suits every architecture.
#
#   packaging/models.sh BINARY VERSION FOLDER [KIND:SOURCE]...
#
# KIND and SOURCE are those of `greenroom model install`. The default is every recommended model;
# the large content model contains the small one.
set -euo pipefail
out=${3:?usage: packaging/models.sh BINARY VERSION FOLDER [KIND:SOURCE]...}
binary=$1
version=$2
shift 3
if [ $# = 0 ]; then set -- content:large speech:parakeet speech:base voice:ljspeech; fi

here=$(dirname "$0")
date=${SOURCE_DATE_EPOCH:-$(git -C "$here" log -1 --format=%ct 2>/dev/null || date +%s)}
mkdir -p "$out"
# Not in /tmp, which may be in memory.
work=$(mktemp -d "$out/.models.XXXX")
trap 'rm -rf "$work"' EXIT

for model in "$@"; do
  kind=${model%%:*}
  source=${model#*:}
  name=greenroom-$version-model-$kind-$(basename "$source" .bin)

  node "$here/add-model.mjs" "$binary" "$work/$name" "$kind" "$source"
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX \
    --mtime="@$date" --remove-files -cf "$out/$name.tar" "$name"
done
