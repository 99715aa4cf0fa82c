#!/usr/bin/env bash
# image.sh FILE: builds the image localhost/ordinal:test from what `./ordinal build` has built, and saves it for kubelets.sh.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
if (($# != 1)); then
  echo "usage: image.sh FILE" >&2
  exit 2
fi
docker version >/dev/null 2>&1 || exec "$root/.ci/with-engine" "${BASH_SOURCE[0]}" "$@"

# Names of its own leave the engine's other images alone.
base=ordinal-kubelets-base:$$ image=localhost/ordinal:test
trap 'docker rmi "$image" "$base" >/dev/null' EXIT
"$root/packaging/scripts/base-image" "$base"
docker build --quiet --build-arg "ORDINAL_BASE=$base" --tag "$image" "$root" >/dev/null
docker save --output "$1" "$image"
