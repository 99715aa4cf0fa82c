#!/usr/bin/env bash
# idle.sh [TASKS [SECONDS]]: prints the memory and the processor time of an idle node whose agent runs TASKS (100) sleeping processes.
# With 0 tasks, the server has no agent, and a worker is connected to it. It measures for SECONDS (60), after a rest of twice that time.
# Tasks need the AWS CLI. ORDINAL names another launcher, PORT the first of seven free ports.
set -euo pipefail
tasks=${1:-100} seconds=${2:-60}
[[ "$tasks $seconds" =~ ^[0-9]+\ [1-9][0-9]*$ ]] || { echo "usage: idle.sh [TASKS [SECONDS]], with SECONDS of 1 or more; was: $*" >&2; exit 2; }
# shellcheck disable=SC2034
if [ "$tasks" -eq 0 ]; then worker=1; else worker=; fi
# shellcheck disable=SC1091
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"
# shellcheck disable=SC1091
. "$ORDINAL_NODE_DIR/admin/env"
ecs() { aws ecs --endpoint-url "$AWS_ENDPOINT_URL" "$@" >/dev/null; }
if [ "$tasks" -gt 0 ]; then
  ecs register-task-definition --family idle --container-definitions '[{"name": "idle", "image": "any", "memory": 8, "command": ["sleep", "3600"]}]'
  ecs create-service --service-name idle --task-definition idle --desired-count "$tasks"
  ecs wait services-stable --services idle
fi

echo "$tasks tasks run; the node rests for $((2 * seconds)) s, and is then measured for $seconds s" >&2
sleep $((2 * seconds))
# The server is both JVMs with the shells that supervise them.
processes() {
  if [ "$1" != server ]; then echo "/proc/$(<"$ORDINAL_NODE_DIR/run/$1.pid")"; return; fi
  for process in /proc/[0-9]*; do if [ "$process/cwd" -ef "$ORDINAL_NODE_DIR" ]; then echo "$process"; fi; done
}
# sum NAME FILE PROGRAM: the program of awk adds to `total`.
sum() { for process in $(processes "$1"); do cat "$process/$2" 2>/dev/null || true; done | awk "$3"' END { printf "%d", total }'; }
# shellcheck disable=SC2016
millis() { echo $(($(sum "$1" stat '{ total += $14 + $15 + $16 + $17 }') * 1000 / $(getconf CLK_TCK))); }
mib() { sum "$1" smaps_rollup "/^$2:/ { total += \$2 / 1024 }"; }
declare -A before=([replica]=$(millis replica) [programs]=$(millis programs) [server]=$(millis server))
sleep "$seconds"
for name in replica programs server; do
  printf '%-8s %5d MiB resident %6d ms of processor time a minute %5d MiB proportional\n' $name "$(mib $name Rss)" \
    $((($(millis $name) - before[$name]) * 60 / seconds)) "$(mib $name Pss)"
done
