# shellcheck shell=bash
# Sourced by ./ordinal: collects JVM flags in the array `flags` and starts Java. Reads `scripts`, `dist`, `java_home` and
# `class_path`.
#
# The files *.args are Java argument files with one flag per line, so `java @FILE` reads them too. This script expands them
# itself, because it must drop single flags in favour of the operator's.
flags=()
command_cache=verb
cache_inputs=
# Only a command that a user has started renews caches, and not the programs that it starts in turn.
skips_renewal=${ORDINAL_BUILT:-}

# add_flags NAME: adds the flags of jvm/NAME.args.
add_flags() {
  local line
  while read -r line || [ -n "$line" ]; do
    case "$line" in
      '' | '#'*) ;;
      \"*\") flags+=("${line:1:${#line}-2}") ;;
      *) flags+=("$line") ;;
    esac
  done <"$scripts/jvm/$1.args"
}

# add_heap_flags KIND: adds the collector and the heap of a kind of program that needs no argument file.
add_heap_flags() {
  case "$1" in
    # An agent and `ecs-cli` hold little state, and an agent leaves the machine's memory and cores to its tasks.
    agent) flags+=(-XX:+UseSerialGC -Xmx256m) ;;
    # The heap holds a mirror of the cluster. A pause only delays a placement, so the collector with the least overhead will do.
    scheduler) flags+=(-XX:+UseSerialGC -Xmx1g) ;;
    # The serial collector leaves the other cores to the replicas that `demo` and `up` start.
    demo) flags+=(-XX:+UseSerialGC -Xmx1g) ;;
    # A cluster manager shares its process with schedulers, and with agents or the console. It gets twice its usual heap.
    cloud) flags+=(-XX:+UseG1GC -Xmx2g) ;;
  esac
}

# A short program ends before the optimising compiler would pay. Without that compiler, compiled code collects no profiles.
skip_optimising_compiler() {
  flags+=(-XX:TieredStopAtLevel=1)
}

# Transparent huge pages save a seventh of a replica's CPU time. Where they are off, the JVM warns.
use_huge_pages() {
  local mode
  { read -r mode </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null || mode='[never]'
  if [[ $mode != *'[never]'* ]]; then flags+=(-XX:+UseTransparentHugePages); fi
}

# Some flags tune JVM internals. Later versions of Java rename or remove such flags, and then refuse them.
is_java_25() {
  local line
  while IFS= read -r line; do
    if [[ $line == JAVA_VERSION=\"25[.\"]* ]]; then return 0; fi
  done <"$java_home/release"
  return 1
} 2>/dev/null

# add_aot_cache NAME VERB: adds the AOT cache NAME, if the script `learn` has made it. During that script's training run, the
# first program with a NAME and VERB that it has asked for records its classes and method profiles instead.
add_aot_cache() {
  if [ -n "${ORDINAL_LEARN:-}" ] && rmdir "$ORDINAL_LEARN/$1.$2" 2>/dev/null; then
    flags+=(-XX:AOTMode=record "-XX:AOTConfiguration=$ORDINAL_LEARN/$1.conf")
    print_cache_inputs >"$ORDINAL_LEARN/$1.inputs"
  elif is_current "$dist/$1.aot" && [[ $class_path == "$dist"/* ]]; then
    # Not with a patched class path: the cached classes would win over the patch.
    flags+=("-XX:AOTCache=$dist/$1.aot" -Xlog:aot=off)
  fi
}

# renew_stale_cache NAME: starts `learn` in the background. It may fail every time, so this happens at most once an hour.
# Servers must not call this, because the training would count against their memory limit.
renew_stale_cache() {
  if [[ -n $skips_renewal || ! -O $dist || ! -f $dist/$1.aot ]] || is_current "$dist/$1.aot"; then return; fi
  (
    exec </dev/null >/dev/null 2>&1
    [ -z "$(find "$dist/learn.started" -mmin -60)" ] || exit
    touch "$dist/learn.started" || exit
    # The training outlives the command, so it must not hold the caller's locks and pipes, or take its heap size and ports.
    for descriptor in /dev/fd/*; do
      descriptor=${descriptor##*/}
      if [ "$descriptor" -gt 2 ]; then eval "exec $descriptor>&-"; fi
    done
    unset ORDINAL_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    export JAVA25_HOME=$java_home
    if [ -d "$root/lib" ]; then "$scripts/learn" --detach; else learn_later; fi
  ) || true
}

map_at_fixed_address() {
  if is_java_25; then add_flags fixed-address.java25; fi
}

# For the replica and the programs of a node.
add_node_flags() {
  local processors
  add_flags node
  # Each of Netty's pools keeps a chunk for good. Netty makes two pools for each processor, but only every second one has a network thread.
  processors=$(getconf _NPROCESSORS_ONLN 2>/dev/null) || return 0
  # On a larger host, a container may have few of the processors. The JVM knows that, and this script does not.
  ((processors <= 4)) || return 0
  flags+=("-Dio.netty.allocator.num"{Direct,Heap}"Arenas=$(((processors + 1) / 2))")
}

# Prints what a cache depends on: the release, and the name, size and time of each jar and of the JDK's main files.
print_cache_inputs() (
  local format=(-c '%n %s %Y')
  if [[ $OSTYPE == darwin* ]]; then format=(-f '%N %z %m'); fi
  # The order of the names must not depend on the caller's locale.
  export LC_ALL=C PATH=/usr/bin:/bin:$PATH
  shopt -s nullglob
  if [ -f "$scripts/commit" ]; then echo "$(<"$scripts/commit")"; fi
  # The names are relative, because an installation may be moved, and several paths may lead to one JDK.
  cd "$java_home" >/dev/null && stat -L "${format[@]}" release* lib/modules* lib/server/libjvm.* &&
    cd "$dist" && exec stat -L "${format[@]}" lib/*.jar
)

# is_current CACHE: whether an AOT cache exists, and neither it nor its inputs have changed. The JVM would run the classes of a replaced
# jar. It does refuse the cache of another JDK, but then shares no classes at all.
is_current() {
  [[ -f $1 && -r $1.inputs && ! $1 -nt $1.inputs ]] || return 1
  if [ -z "$cache_inputs" ]; then cache_inputs=$(print_cache_inputs 2>/dev/null) || return 1; fi
  [ "$(<"$1.inputs")" = "$cache_inputs" ]
}

# run_java MAIN ARGUMENT...: replaces this shell with the JVM.
run_java() {
  flags+=("-Djava.library.path=$dist/native")
  yield_to_operator
  # Few malloc arenas keep native memory small. ORDINAL_JAVA_OPTS is split into words on purpose.
  # shellcheck disable=SC2086
  MALLOC_ARENA_MAX=2 exec "$java_home/bin/java" "${flags[@]}" ${ORDINAL_JAVA_OPTS:-} -cp "$class_path" "$@"
}

# run_client MAIN ARGUMENT...: runs a program that is not a replica.
run_client() {
  add_flags client
  run_java "$@"
}

# run_command MAIN ARGUMENT...: runs a verb that a person waits for.
run_command() {
  add_aot_cache "$command_cache" command
  renew_stale_cache "$command_cache"
  map_at_fixed_address
  add_flags command
  if is_java_25; then add_flags command.java25; fi
  run_client "$@"
}

# names_manager WORD...: whether a profile or an option sends this command to a manager. Only the flags of the JVM depend on it.
names_manager() {
  local store=${ORDINAL_ENDPOINT_STORE:-}
  [[ " $* " != *" --addresses"[\ =]* ]] || return 1
  # Other addresses than those of the profile lead to that other store.
  [[ (-n $store && ${ORDINAL_ADDRESSES:-$store} == "$store") || " $* " =~ \ --(manager|endpoint-url)[\ =] ]]
}

# prefer_thin_cache WORD...: the JVM loads all classes of its cache, so the thin client has a small one. Help and options need the parser.
prefer_thin_cache() {
  local local_option=' (-h|--help|--addresses|--access-key|--region|--secret-key|--tls-[a-z]+)[ =]' words=" $* "
  if [[ ! "${words%% -- *} " =~ $local_option ]] && is_current "$dist/thin.aot"; then command_cache=thin; fi
}

# run_mirroring MAIN ARGUMENT...: runs a program that mirrors the store. It starts from the demo's AOT cache, which has
# the classes of the client, its mirror and the scheduling engine.
run_mirroring() {
  add_aot_cache cli mirror
  if [ "${ORDINAL_BRIEF:-}" != 1 ] && is_java_25; then add_flags long-running.java25; fi
  run_client "$@"
}

# Sets `given` to the JVM options of the operator, including those in argument files that they name.
read_given() {
  local word words
  given=()
  read -r -d '' -a words <<<"${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${ORDINAL_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}" || true
  for word in ${words[@]+"${words[@]}"}; do
    word=${word//[\"\']/}
    case "$word" in
      @* | -XX:VMOptionsFile=*)
        word=${word#@}
        read -r -d '' -a words < <(sed "s/#.*//; s/[\"']//g" "${word#-XX:VMOptionsFile=}" 2>/dev/null) || true
        given+=(${words[@]+"${words[@]}"})
        ;;
      *) given+=("$word") ;;
    esac
  done
}

# Sets `subject` to the setting that a JVM option controls. Options with the same subject override or contradict each other.
subject_of() {
  case "$1" in
    -Xmx* | -XX:MaxHeapSize=* | -XX:MaxRAM=* | -XX:MaxRAMPercentage=* | -XX:MinRAMPercentage=*) subject=largest-heap ;;
    -Xms* | -XX:InitialHeapSize=* | -XX:MinHeapSize=* | -XX:InitialRAMPercentage=*) subject=first-heap ;;
    -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseSerialGC | -XX:+UseParallelGC | -XX:+UseShenandoahGC) subject=collector ;;
    -XX:[+-]*) subject=${1:5} ;;
    -XX:*) subject=${1:4} ;;
    *) subject=$1 ;;
  esac
  subject=${subject%%=*}
}

# Sets `bytes` to the size that an option such as -Xmx2g gives; to the largest number if it gives a percentage.
bytes_of() {
  bytes=$(((1 << 62) - 1))
  [[ $1 =~ ^(-Xm[sx]|.*Size=)([0-9]+)([kKmMgGtT]?)$ ]] || return 0
  bytes=$((10#${BASH_REMATCH[2]}))
  case "${BASH_REMATCH[3]}" in
    [kK]) bytes=$((bytes << 10)) ;;
    [mM]) bytes=$((bytes << 20)) ;;
    [gG]) bytes=$((bytes << 30)) ;;
    [tT]) bytes=$((bytes << 40)) ;;
  esac
}

# contradicts OURS THEIRS: whether our flag would override the operator's option, or keep the JVM from starting with it.
contradicts() {
  local ours limit
  subject_of "$1" && ours=$subject
  subject_of "$2"
  case "$ours/$subject" in
    Unlock*) false ;;
    AOTCache/-Xshare:* | AOTCache/SharedArchiveFile | AOTCache/SharedClassListFile | AOTCache/DumpLoadedClassList) true ;;
    AOTCache/ArchiveClassesAtExit | AOTCache/AOTCacheOutput | AOTCache/AOTConfiguration | AOTCache/-javaagent:*) true ;;
    first-heap/largest-heap | GCTimeRatio/largest-heap) true ;;
    largest-heap/first-heap) bytes_of "$1" && limit=$bytes && bytes_of "$2" && [ "$bytes" -gt "$limit" ] ;;
    G1*/collector | InitiatingHeap*/collector | MaxGCPause*/collector | MaxTenuring*/collector | GCTimeRatio/collector) [ "$2" != -XX:+UseG1GC ] ;;
    *) [ "$ours" = "$subject" ] ;;
  esac
}

# Removes from `flags` those that contradict the operator's options. The JVM would prefer its command line to its variables.
yield_to_operator() {
  local flag option kept=()
  read_given
  if [ ${#given[@]} = 0 ]; then return; fi
  for flag in "${flags[@]}"; do
    for option in ${given[@]+"${given[@]}"}; do
      if contradicts "$flag" "$option"; then continue 2; fi
    done
    kept+=("$flag")
  done
  flags=("${kept[@]}")
}
