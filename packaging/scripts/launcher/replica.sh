# shellcheck shell=bash
# Sourced by ./ordinal: chooses the argument files of a replica, by its memory profile and by the system.

# add_replica_flags VERB ARGUMENT...
add_replica_flags() {
  local huge_pages
  add_flags jvm/replica
  if [[ " $1 ${2:-} " == *" server "* ]] && is_large "$@"; then add_flags jvm/replica-large; else add_flags jvm/replica-small; fi
  # The demo sets ORDINAL_BRIEF for its replicas.
  if [ "${ORDINAL_BRIEF:-}" = 1 ]; then add_flags jvm/quick-warm-up; else add_flags jvm/replica-jit; fi
  if [[ $OSTYPE == linux-gnu* ]]; then add_flags jvm/replica-glibc; fi
  { read -r huge_pages </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null || huge_pages='[never]'
  if [[ $huge_pages != *'[never]'* ]]; then add_flags jvm/replica-huge-pages; fi
  add_aot_cache server "$1"
}

# setting KEY WORD...: sets `value` to the server's option KEY, from these arguments or else from their --config file.
setting() {
  local key=$1 previous='' config='' word line
  shift
  value=
  for word in "$@"; do
    case "$previous" in "--$key") value=$word ;; --config) config=$word ;; esac
    case "$word" in "--$key="*) value=${word#*=} ;; --config=*) config=${word#*=} ;; esac
    previous=$word
  done
  # Only a regular file is read here: a pipe can be read once, and the server needs it.
  [ -z "$value" ] && [ -f "$config" ] && [ -r "$config" ] || return 0
  local property="^[[:space:]]*${key}[[:space:]=:]+(.*[^[:space:]])"
  while IFS= read -r line || [ -n "$line" ]; do
    if [[ $line =~ $property ]]; then value=${BASH_REMATCH[1]}; fi
  done <"$config"
}

# Whether these arguments of `server` ask for the large profile, or name a directory that was formatted with it.
is_large() (
  shopt -s nocasematch
  setting profile "$@"
  [[ $value != large ]] || exit 0
  setting dir "$@"
  read -r formatted <"$value/profile"
  [[ ${formatted:-} == large ]]
) 2>/dev/null
