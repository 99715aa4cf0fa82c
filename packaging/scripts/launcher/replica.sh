# shellcheck shell=bash
# Sourced by ./ordinal: chooses the argument files of a replica, by the system.

# add_replica_flags VERB ARGUMENT...
add_replica_flags() {
  local huge_pages
  add_flags jvm/replica
  add_memory_flags "$@"
  if [ "${ORDINAL_BRIEF:-}" != 1 ]; then
    add_flags jvm/long-running
    add_flags jvm/replica-jit
  fi
  if [[ $OSTYPE == linux-gnu* ]]; then add_flags jvm/replica-glibc; fi
  { read -r huge_pages </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null || huge_pages='[never]'
  if [[ $huge_pages != *'[never]'* ]]; then add_flags jvm/replica-huge-pages; fi
  add_aot_cache server "$1"
}
