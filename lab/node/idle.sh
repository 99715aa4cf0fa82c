#!/usr/bin/env bash
# idle.sh [TASKS [SECONDS]]: prints the memory and the processor time of an idle node whose agent runs TASKS (100) sleeping processes.
# It measures for SECONDS (60), after a rest of twice that time.
# Needs the AWS CLI. ORDINAL names another launcher, PORT the first of seven free ports.
set -euo pipefail
tasks=${1:-100} seconds=${2:-60}
[[ "$tasks $seconds" =~ ^[0-9]+\ [1-9][0-9]*$ ]] || { echo "usage: idle.sh [TASKS [SECONDS]], with SECONDS of 1 or more; was: $*" >&2; exit 2; }
# shellcheck disable=SC1091
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"
# shellcheck disable=SC1091
. "$ORDINAL_NODE_DIR/admin/env"
ecs() { aws ecs --endpoint-url "$AWS_ENDPOINT_URL" "$@" >/dev/null; }
ecs register-task-definition --family idle --container-definitions '[{"name": "idle", "image": "any", "memory": 8, "command": ["sleep", "3600"]}]'
ecs create-service --service-name idle --task-definition idle --desired-count "$tasks"
ecs wait services-stable --services idle

echo "$tasks tasks run; the node rests for $((2 * seconds)) s, and is then measured for $seconds s" >&2
sleep $((2 * seconds))
proc() { echo "/proc/$(<"$ORDINAL_NODE_DIR/run/$1.pid")"; }
millis() { awk -v hertz="$(getconf CLK_TCK)" '{ print int(($14 + $15) * 1000 / hertz) }' "$(proc "$1")/stat"; }
declare -A before=([replica]=$(millis replica) [programs]=$(millis programs))
sleep "$seconds"
for name in replica programs; do
  mib=$(awk '/^VmRSS/ { print int($2 / 1024) }' "$(proc $name)/status")
  printf '%-8s %5d MiB resident %6d ms of processor time a minute\n' $name "$mib" $((($(millis $name) - before[$name]) * 60 / seconds))
done
