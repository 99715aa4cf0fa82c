# shellcheck shell=bash
# Sourced by ./ordinal for the verb `node`. RunFiles.java reads what `node run` records in DIR/run and DIR/logs.
. "${BASH_SOURCE[0]%/*}/supervisor.sh"

# The exit code of the programs and of `node run` if no restart can help. The unit then fails.
needs_person=78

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
  case "${1:-}" in start | status) renew_stale_cache verb ;; esac
  # `init` and `join` start this script when the node works. A checkout makes its caches after each build.
  if [ -d "$root/lib" ] && [ -w "$dist" ] && [ "${ORDINAL_BRIEF:-}" != 1 ] && ! is_current "$dist/verb.aot"; then
    flags+=("-Dordinal.learn=$scripts/learn")
  fi
  # The watchdog logs, unlike a command.
  if [ "${1:-}" = watchdog ]; then add_heap_flags agent; else add_flags command; fi
  run_client dev.ordinal.node.NodeMain "$@"
}

# add_programs_flags ARGUMENT...: a server runs a manager, schedulers and the console in one JVM, and a worker only an agent.
add_programs_flags() {
  local version
  read -r _ version _ <"$scripts/help.txt"
  flags+=("-Dordinal.version=${version%:}")
  # glibc keeps the memory that the JIT compiler has freed, unless it is asked for it.
  if [[ $OSTYPE == linux-gnu* ]]; then flags+=(-XX:TrimNativeHeapInterval=30000); fi
  add_flags quick-warm-up
  # The heap starts small, and stays close to what is live.
  flags+=(-Xms16m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=30)
  # Netty takes its buffers from the system in pieces of 512 KiB, instead of 2 or 4 MiB.
  flags+=(-Dio.netty.allocator.maxOrder=6)
  add_node_flags
  # Most code of the start never runs again. Compiled after the default counts, it would take 10 MiB.
  flags+=(-XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=10000)
  # Skip the jstat counters and the flight recorder's events.
  flags+=(-XX:-UsePerfData -Dio.netty.jfr.enabled=false)
  setting dir "$@"
  if [ -f "$value/replica.conf" ]; then
    add_heap_flags cloud
    # The reason is in manager.args.
    flags+=(-XX:MaxTenuringThreshold=1)
    # After a quiet minute, a concurrent collection gives unused heap back (HeapRest.java).
    read_given
    if [[ ${given[*]-} != *G1PeriodicGCInterval* ]]; then flags+=(-XX:G1PeriodicGCInterval=60000 -Dordinal.heap.rests=true); fi
    # Its own replica names the leader, so its clients seldom ask for the members (MemberWatch.java).
    flags+=(-Dordinal.members.seconds=20)
    # Most classes of the replica's cache serve the programs too, and the two processes share its memory.
    add_aot_cache server programs
    map_at_fixed_address
    if is_java_25; then add_flags long-running.java25; fi
  else
    add_heap_flags agent
  fi
}

# Runs the node of `node_dir`, and exits when it is stopped, needs a person, or its machine was removed from the cluster.
supervise_node() {
  local replica='' programs='' stopping='' watcher code
  cd -- "$node_dir"
  if [ -f removed ]; then cat removed; exit 0; fi
  # Any user who can open the lock can keep the node from starting.
  (umask 077 && mkdir -p run logs)
  exec 9>>run/lock
  flock -w 1 9 || { echo "ordinal node run: the node of $PWD runs already; 'ordinal node stop' stops it" >&2; exit 14; }
  # From here on nothing may end the supervisor, not even a full disk.
  set +e
  # The node has its own credentials. It must not use those of the person who starts it, or pass them on to tasks.
  unset ORDINAL_ADDRESSES ORDINAL_TOKEN_FILE "${!ORDINAL_TLS_@}" "${!AWS_@}"
  trap 'stopping=0; kill "$programs" 2>/dev/null' TERM INT HUP
  # The keeper of the replica sends this when it gives up.
  trap 'stopping=$needs_person; kill "$programs" 2>/dev/null' USR1
  rm -f run/*.{pid,ready,problem,defects,stopping,retrying,failed}
  echo $$ >run/supervisor.pid
  if [ -f replica.conf ]; then
    ORDINAL_OF_NODE=1 keep_logged replica server --config "$PWD/replica.conf" &
    replica=$!
  fi
  keep_logged programs node programs --dir "$PWD" &
  programs=$!
  watch_agent &
  watcher=$!
  if [ -n "$stopping" ]; then kill "$programs"; fi
  while wait "$programs"; code=$?; is_job "$programs"; do :; done
  if is_job "$watcher"; then kill "$watcher"; fi
  if is_job "$replica"; then kill "$replica"; fi
  until wait; do :; done
  exit "${stopping:-$code}"
}

# Starts the watchdog when the agent has tasks with lost-after, and has noted no confirmation for half a minute. That is half the least
# lost-after. So a working agent costs no further JVM.
watch_agent() {
  local note confirmed=0 looks=0 silent=6 pattern='"confirmedNanos":([0-9]+)[0-9]{9}'
  trap '' HUP
  trap 'kill $(jobs -p) 2>/dev/null; exit' TERM
  # The age of a note from before this start is unknown.
  local first=1
  while true; do
    note=
    read -r -n 200 note 2>/dev/null <agent/instance.fence
    if [[ $note =~ $pattern ]]; then
      if [ "${BASH_REMATCH[1]}" != "$confirmed" ]; then confirmed=${BASH_REMATCH[1]} looks=0; fi
      if ((looks++ == silent || first)); then
        # A session of its own gets its own share of a busy processor.
        setsid "$ORDINAL_LAUNCHER" node watchdog --dir "$PWD" > >(write_log watchdog) 2>&1 &
        wait $! || looks=$silent
      fi
    fi
    first=0
    sleep 5 9>&- >/dev/null 2>&1 &
    wait $!
  done
}

# keep_logged NAME ARGUMENT...: keeps ./ordinal running with these arguments.
keep_logged() {
  trap '' HUP
  exec > >(write_log "$1") 2>&1
  local stopping_file=run/$1.stopping
  keep "restarts_$1" become "$@"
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
  rm -f run/programs.{ready,problem,defects,stopping}
  case $1 in
    0) return 1 ;;
    "$needs_person") give_up programs "$1"; return 1 ;;
    # A second refusal in a row, as for a port in use, ends the wait of `node start`.
    1 | 2) if (($2 > 1)); then : >run/programs.retrying; fi ;;
  esac
  return 0
}

# restarts_replica CODE DELAY
restarts_replica() {
  local was_certified=${certified:-}
  certified=
  if (($1 == 16 && $2 > 1)); then : >run/replica.retrying; fi
  if restart_helps "$1"; then return 0; fi
  # A wrong clock or a full disk can leave the replica without a valid certificate. So code 2 is final only if the certificate was
  # valid before and after that start.
  if (($1 == 2)); then
    "$ORDINAL_LAUNCHER" node renew --dir "$PWD" || return 0
    certified=1
    if [[ -z $was_certified || $2 == 1 ]]; then return 0; fi
  fi
  give_up replica "$1"
  # A supervisor that was killed may have left its ID to another process.
  if [ "/proc/$$/fd/9" -ef run/lock ]; then kill -USR1 $$; fi
  return 1
}

# give_up NAME CODE
give_up() {
  echo "ended with exit code $2, which needs a person: see docs/operate/emergencies.md. Then run 'ordinal node start'"
  echo "$2" >"run/$1.failed"
}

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
