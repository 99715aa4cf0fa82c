#!/usr/bin/env bash
# [ORDINAL=LAUNCHER] image.sh FILE: builds the image localhost/ordinal:test without a registry, and saves it for kubelets.sh. It is
# the image of the folder of ORDINAL, which is an unpacked archive. By default, it is that of what `./ordinal build` has built here.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
if (($# != 1)); then
  echo "usage: image.sh FILE" >&2
  exit 2
fi
docker version >/dev/null 2>&1 || exec "$root/.ci/with-engine" "${BASH_SOURCE[0]}" "$@"

base=ordinal-kubelets-base:$$ image=localhost/ordinal:test
trap 'docker rmi "$image" "$base" >/dev/null' EXIT
"$root/packaging/scripts/base-image" "$base"
docker build --quiet --build-arg "ORDINAL_BASE=$base" --tag "$image" "$(dirname "${ORDINAL:-$root/ordinal}")" >/dev/null
docker save --output "$1" "$image"
