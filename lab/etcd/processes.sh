# The folder and the processes of one run. Sourced by the scripts here and in lab/kubernetes.
set -euo pipefail

lab=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
PORT=${PORT:-$(python3 -B "$lab/etcd/free_ports.py")}
declare -A running=() # process IDs by name

refuse() {
  echo "$*" >&2
  exit 2
}

require_free() {
  python3 -c "import socket; socket.create_server(('127.0.0.1', $1))" 2>/dev/null || refuse "port $1 is taken; set PORT"
}

# begin_run NAME: makes the folder $work. All processes end with the script, and the folder too unless it fails.
begin_run() {
  work=$(mktemp -d "${TMPDIR:-/tmp}/$1.XXXXXX")
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  echo "logs: $work" >&2
}

finish() {
  local code=$?
  stop_all
  if ((code == 0)) && [[ -z ${KEEP:-} ]]; then rm -rf "$work"; fi
}

# start NAME COMMAND...
start() {
  local name=$1
  shift
  "$@" >>"$work/$name.log" 2>&1 </dev/null &
  running[$name]=$!
}

# stop NAME [SIGNAL]
# It kills by default, since nothing here is worth saving, and a server that is asked to end waits for its watches.
stop() {
  if [[ " $(jobs -pr | xargs) " == *" ${running[$1]} "* ]]; then
    kill "-${2:-KILL}" "${running[$1]}"
  fi
  wait "${running[$1]}" || true
  unset "running[$1]"
} 2>/dev/null

stop_all() {
  local name
  for name in "${!running[@]}"; do stop "$name"; done
}
