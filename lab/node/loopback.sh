# shellcheck shell=bash
# Sourced by the scripts that measure a node: starts a server with an agent on loopback, until the script ends. Sets `ordinal` and `work`.
ordinal=${ORDINAL:-$(dirname "${BASH_SOURCE[0]}")/../../ordinal}
port=${PORT:-$((24000 + RANDOM % 8000))}
work=$(mktemp -d)
export ORDINAL_NODE_DIR=$work/node AWS_EC2_METADATA_DISABLED=true
trap '"$ordinal" node stop >&2; rm -rf "$work"' EXIT

ports=()
for name in clients peers metrics console manager join dns; do ports+=(--port "$name=$((port++))"); done
"$ordinal" node init --address 127.0.0.1 --name idle --agent "${ports[@]}" >/dev/null
