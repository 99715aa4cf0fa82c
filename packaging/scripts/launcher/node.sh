# shellcheck shell=bash
# Sourced by ./ordinal for the verb `node`. It has the supervisor of `node run`, which is a script because a third JVM would
# take memory on every machine. RunFiles.java reads what it records in DIR/run and DIR/logs.

# run_node COMMAND ARGUMENT...
run_node() {
  if [ "${1:-}" = programs ]; then
    ORDINAL_JAVA_OPTS="${ORDINAL_JAVA_OPTS:-} ${ORDINAL_PROGRAMS_JAVA_OPTS:-}"
    add_programs_flags "$@"
    run_client dev.ordinal.node.NodeMain "$@"
  fi
  # Java prints the help of `run`, and says what is wrong with its arguments or its folder.
  case "$#:${1:-}:${2:-}" in
    1:run:) node_dir=${ORDINAL_NODE_DIR:-/var/lib/ordinal-node} ;;
    2:run:--dir=*) node_dir=${2#*=} ;;
    3:run:--dir) node_dir=$3 ;;
    *) node_dir= ;;
  esac
  if [ -n "$node_dir" ] && [ -r "$node_dir/node.conf" ]; then supervise_node; fi
  skip_optimising_compiler
  add_aot_cache verb node
  add_flags command
  run_client dev.ordinal.node.NodeMain "$@"
}

# add_programs_flags ARGUMENT...: a server runs a manager, schedulers and the console in one JVM, and a worker only an agent.
add_programs_flags() {
  # glibc keeps the memory that the JIT compiler has freed, unless it is asked for it.
  if [[ $OSTYPE == linux-gnu* ]]; then flags+=(-XX:TrimNativeHeapInterval=30000); fi
  add_flags quick-warm-up
  # The heap starts small, and stays close to what is live.
  flags+=(-Xms16m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=30)
  # Skip the jstat counters and the flight recorder's events.
  flags+=(-XX:-UsePerfData -Dio.netty.jfr.enabled=false)
  setting dir "$@"
  if [ -f "$value/replica.conf" ]; then
    add_heap_flags cloud
    # The reason is in manager.args.
    flags+=(-XX:MaxTenuringThreshold=1)
    # After a quiet minute, a concurrent collection gives unused heap back.
    flags+=(-XX:G1PeriodicGCInterval=60000)
  else
    add_heap_flags agent
  fi
}

# Runs the node of `node_dir`, and exits when it is stopped or its machine was removed from the cluster.
supervise_node() {
  local replica='' programs='' stopping='' code
  cd -- "$node_dir"
  # Any user who can open the lock can keep the node from starting.
  (umask 077 && mkdir -p run logs)
  exec 9>>run/lock
  flock -w 1 9 || { echo "ordinal node run: the node of $PWD runs already; 'ordinal node stop' stops it" >&2; exit 14; }
  # From here on nothing may end the supervisor, not even a full disk.
  set +e
  # The node has its own credentials. It must not use those of the person who starts it, or pass them on to tasks.
  unset ORDINAL_ADDRESSES ORDINAL_TOKEN_FILE "${!ORDINAL_TLS_@}" "${!AWS_@}"
  trap 'stopping=1; kill "$programs" 2>/dev/null' TERM INT HUP
  rm -f run/*.pid run/*.ready run/*.failed
  echo $$ >run/supervisor.pid
  if [ -f replica.conf ]; then
    keep replica server --config "$PWD/replica.conf" &
    replica=$!
  fi
  keep programs node programs --dir "$PWD" &
  programs=$!
  if [ -n "$stopping" ]; then kill "$programs"; fi
  while wait "$programs"; code=$?; is_job "$programs"; do :; done
  if is_job "$replica"; then kill "$replica"; fi
  until wait; do :; done
  if [ -n "$stopping" ]; then exit 0; fi
  exit "$code"
}

# is_job PID: whether a child of this shell still runs. The ID of one that has ended may be another process's by now.
is_job() {
  [ -n "$1" ] && [[ $'\n'$(jobs -pr)$'\n' == *$'\n'$1$'\n'* ]]
}

# keep NAME ARGUMENT...: runs ./ordinal with these arguments until SIGTERM, and restarts it with a growing delay.
keep() {
  local name=$1 delay=1 began code
  trap '' HUP
  trap 'end_job "$!"; exit 0' TERM
  exec > >(write_log "$name") 2>&1
  echo "$BASHPID" >"run/$name-keeper.pid"
  while true; do
    began=$SECONDS
    become "$@" &
    wait $! 2>/dev/null
    code=$?
    rm -f "run/$name.ready"
    if ((SECONDS - began > 60)); then delay=1; fi
    "restarts_$name" "$code" "$delay" || exit 0
    printf '%(%F %T)T ended with exit code %d, starts again in %d s\n' -1 "$code" "$delay"
    sleep "$delay" 9>&- &
    wait $!
    delay=$((delay < 16 ? delay * 2 : 30))
  done
}

# become NAME ARGUMENT...: replaces this shell with ./ordinal, in a session that the terminal's Ctrl-C does not reach.
become() {
  local score
  echo "$BASHPID" >"run/$1.pid"
  # When the machine runs out of memory, the kernel should kill the programs and not the replica.
  if [ "$1" = programs ] && read -r score </proc/self/oom_score_adj; then
    echo $((score < 800 ? score + 200 : 1000)) >/proc/self/oom_score_adj
  fi 2>/dev/null
  trap - INT QUIT HUP
  exec setsid "$ORDINAL_LAUNCHER" "${@:2}"
}

# restarts_programs CODE DELAY: they end with 0 only if the machine was removed.
restarts_programs() {
  # A second refusal in a row, as for a port in use, ends the wait of `node start`.
  if [[ $1 == [12] && $2 != 1 ]]; then echo "$1" >run/programs.failed; fi
  [ "$1" != 0 ]
}

# restarts_replica CODE DELAY: whether a restart can help (docs/operate/restarts.md).
restarts_replica() {
  case $1 in
    0 | 143) return ;; # somebody has stopped the replica alone
    3 | 70 | 74 | 75) return ;;
    132 | 134 | 135 | 136 | 137 | 139) return ;; # SIGILL, SIGABRT, SIGBUS, SIGFPE, SIGKILL, SIGSEGV
    # Just after a boot, the programs may still renew an expired certificate, and the machine may lack its address.
    2 | 16) if (($2 < 30)); then return 0; fi ;;
  esac
  echo "ended with exit code $1, which needs a person: see docs/operate/restarts.md. Then run 'ordinal node start'"
  echo "$1" >run/replica.failed
  return 1
}

# end_job PID: asks a child to end, and kills it after 30 s.
end_job() {
  local tenths
  trap '' TERM
  is_job "$1" || return 0
  kill "$1"
  for ((tenths = 0; tenths < 300; tenths++)); do
    sleep 0.1
    kill -0 "$1" || return 0
  done
  kill -KILL "$1"
  wait "$1"
} 2>/dev/null

# write_log NAME: copies its input to standard output and to logs/NAME.log. At 8 MiB that file replaces NAME.log.1.
write_log() {
  local LC_ALL=C file="logs/$1.log" line bytes
  exec 9>&-
  trap '' TERM INT PIPE
  bytes=$(wc -c <"$file") || bytes=0
  while IFS= read -r line || [ -n "$line" ]; do
    if ((bytes >= 8 << 20)); then mv -f "$file" "$file.1"; bytes=0; fi
    bytes=$((bytes + ${#line} + 1))
    printf '%s\n' "$line" >>"$file"
    printf '%s: %s\n' "$1" "$line"
  done
} 2>/dev/null
