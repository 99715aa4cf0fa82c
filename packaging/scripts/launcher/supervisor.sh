# shellcheck shell=bash
# The supervisor of a node's processes (node.sh), and of a replica in a container (supervise). It is a script because a further JVM
# would take memory on every machine.

# restart_helps CODE: whether a replica that ended with this code may run at its next start (docs/operate/restarts.md).
restart_helps() {
  case $1 in
    0 | 143) ;; # stopped as asked
    3 | 16 | 70 | 74 | 75) ;;
    132 | 134 | 135 | 136 | 137 | 139) ;; # SIGILL, SIGABRT, SIGBUS, SIGFPE, SIGKILL, SIGSEGV
    *) return 1 ;;
  esac
}

# keep RESTARTS COMMAND...: runs the command, and restarts it with a growing delay while `RESTARTS CODE DELAY` succeeds. Then it
# returns the last exit code. SIGTERM ends the command and this shell.
keep() {
  local delay=1 began code
  trap stop_keeping TERM
  while true; do
    began=$SECONDS
    "${@:2}" &
    wait $! 2>/dev/null
    code=$?
    if ((SECONDS - began > 60)); then delay=1; fi
    "$1" "$code" "$delay" || return "$code"
    printf '%(%F %T)T ended with exit code %d, starts again in %d s\n' -1 "$code" "$delay"
    sleep "$delay" 9>&- &
    wait $!
    delay=$((delay < 16 ? delay * 2 : 30))
  done
}

# Asks the last child to end, kills it after 30 s, and exits with its code. A child that has created `stopping_file` gets 200 s,
# because it stops its tasks first.
stop_keeping() {
  local child=${!:-} tenths limit=300
  trap '' TERM INT
  is_job "$child" || exit 0
  kill "$child"
  for ((tenths = 0; tenths < limit; tenths++)); do
    sleep 0.1
    kill -0 "$child" || break
    if [ -e "${stopping_file:-}" ]; then limit=2000; fi
  done
  if ((tenths == limit)); then kill -KILL "$child"; fi
  wait "$child"
  exit $?
} 2>/dev/null

# is_job PID: whether a child of this shell still runs. The ID of one that has ended may be another process's by now.
# Bash misses the end of a child if a signal interrupts `wait` at that moment. It still lists that job, and would wait for it for ever.
is_job() {
  [ -n "$1" ] && [[ $'\n'$(jobs -pr)$'\n' == *$'\n'$1$'\n'* ]] && kill -0 "$1" 2>/dev/null
}
