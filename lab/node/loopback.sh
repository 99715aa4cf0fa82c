# shellcheck shell=bash
# Sourced by the scripts that measure a node: starts a server with an agent on loopback, until the script ends. Sets `ordinal` and `work`.
# If `worker` is set, a worker runs the agent instead.
ordinal=${ORDINAL:-$(dirname "${BASH_SOURCE[0]}")/../../ordinal}
port=${PORT:-$((24000 + RANDOM % 8000))}
work=$(mktemp -d)
export ORDINAL_NODE_DIR=$work/node AWS_EC2_METADATA_DISABLED=true
trap '[ ! -d "$work/worker" ] || "$ordinal" node stop --dir "$work/worker" >&2 || true; "$ordinal" node stop >&2; rm -rf "$work"' EXIT

ports=()
for name in clients peers metrics console manager join dns; do ports+=(--port "$name=$((port++))"); done
if [ -z "${worker:-}" ]; then
  "$ordinal" node init --address 127.0.0.1 --name idle --agent "${ports[@]}" -- --processes >/dev/null
else
  token=$("$ordinal" node init --address 127.0.0.1 --name idle "${ports[@]}" | grep -o 'worker\.[0-9a-f]\{8\}\.[^ ]*')
  "$ordinal" node join "127.0.0.1:$((port - 2))" --dir "$work/worker" --name worker --token "$token" -- --processes >/dev/null
fi
