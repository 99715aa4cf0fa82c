# shellcheck shell=bash
# Sourced by ./ordinal: chooses the flags of a replica, by the system.

# add_replica_flags VERB ARGUMENT...
add_replica_flags() {
  local huge_pages
  add_flags replica
  if is_java_25; then add_flags replica.java25; fi
  add_memory_flags "$@"
  if [ "${ORDINAL_BRIEF:-}" != 1 ]; then
    if is_java_25; then add_flags long-running.java25; fi
    add_flags replica-jit
  fi
  # The malloc of glibc keeps the memory that RocksDB frees. This returns it to the system every 10 s.
  if [[ $OSTYPE == linux-gnu* ]]; then flags+=(-XX:TrimNativeHeapInterval=10000); fi
  # Transparent huge pages save a seventh of the CPU time. Where they are off, the JVM warns.
  { read -r huge_pages </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null || huge_pages='[never]'
  if [[ $huge_pages != *'[never]'* ]]; then flags+=(-XX:+UseTransparentHugePages); fi
  add_aot_cache server "$1"
}
