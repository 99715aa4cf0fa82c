# shellcheck shell=bash
# Sourced by ./ordinal: help, version, and the preparation of the command line. Reads `root` and `scripts`.

cluster_verbs=cloud,node,manager,agent,cluster,scheduler,batch,blox,ecs-cli,replay,
lab_verbs=sim,faulty,chaos,bench,experiment,

# Sets `missing` to the verbs that this installation lacks, with a comma after each. A checkout builds what it lacks.
find_missing_verbs() {
  local cli=("$root"/lib/ordinal-cli-*.jar) engine=("$root"/lib/ordinal-cluster-engine-*.jar)
  missing=
  if [ -e "${cli[0]}" ] && [ ! -e "${engine[0]}" ]; then missing+=$cluster_verbs; fi
  if [ ! -f "$scripts/lab" ]; then missing+=$lab_verbs; fi
  if [ ! -f "$root/pom.xml" ]; then missing+=build,; fi
}

# require_installed VERB: if the verb is missing, says where it is, and exits with 2.
require_installed() {
  [[ ,$missing == *,"$1",* ]] || return 0
  if [[ ,$cluster_verbs == *,"$1",* ]]; then
    echo "ordinal: $1 needs the cluster manager, which is not installed; it comes with the archive ordinal"
  elif [[ ,$lab_verbs == *,"$1",* ]]; then
    echo "ordinal: the verb $1 comes with the archive ordinal-lab: unpack it over the archive ordinal"
  else
    echo "ordinal: this installation is built already; build is only for a checkout"
  fi >&2
  exit 2
}

# Leaves out the missing verbs, and the headings that have no other verb.
print_help() {
  local line verb heading=
  while IFS= read -r line; do
    verb=${line#  } verb=${verb%% *}
    if [ -z "$line" ]; then
      IFS= read -r heading
      if [[ $heading == Usage:* ]]; then printf '\n%s\n' "$heading" && heading=; fi
    elif [[ ,$missing != *,"$verb",* ]]; then
      if [ -n "$heading" ]; then printf '\n%s\n' "$heading" && heading=; fi
      printf '%s\n' "$line"
    fi
  done <"$scripts/help.txt"
}

print_run_help() {
  printf '%s\n' \
    "Usage: ordinal run FILE.java [ARGUMENT...]" \
    "Compiles one Java file, and runs it with the installed libraries, such as the client." \
    "The arguments go to its main method. See docs/start/first-program.md."
}

# The version is the start of the help text. An archive records its commit in a file.
print_version() {
  local help commit=
  help=$(<"$scripts/help.txt")
  if [ -f "$scripts/commit" ]; then
    commit=$(<"$scripts/commit")
  elif [ -e "$root/.git" ]; then
    commit=$(git -C "$root" rev-parse --short=8 HEAD 2>/dev/null) || true
  fi
  printf '%s\n' "${help%%:*}${commit:+ ($commit)}"
}

# move_verb_first WORD...: sets `arguments` to the words, with the options that stood before the verb moved behind it.
move_verb_first() {
  local options=()
  while [[ $# -gt 1 && $1 == -* ]]; do
    options+=("$1")
    case "$1" in
      # The options common to all verbs that take a value.
      --addresses | --timeout | --tls-cert | --tls-key | --tls-ca)
        options+=("$2")
        shift
        ;;
    esac
    shift
  done
  arguments=("${@:1:1}" ${options[@]+"${options[@]}"} "${@:2}")
}

is_utf8() {
  local letter=$'\xc3\xbc'
  [ ${#letter} = 1 ]
}

# Arguments are UTF-8. In another locale, or in none (cron, services, containers), Java would turn non-ASCII letters into '?'.
use_utf8_locale() {
  local locale
  for locale in C.UTF-8 en_US.UTF-8; do
    is_utf8 || export LC_ALL=$locale
  done 2>/dev/null
}

# require_text WORD...: exits with 2 if Java would not receive a word unchanged. Java cannot check this itself, because it has
# replaced invalid bytes before `main` runs.
require_text() (
  ascii=$'[^\x80-\xff]' next=$'[\x80-\xbf]'
  if is_utf8; then
    text=UTF-8
    # The sequences of 2, 3 and 4 bytes, without overlong forms, surrogates and code points above U+10FFFF.
    two=$'[\xc2-\xdf]'$next
    three=$'(\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef]'"$next)$next"
    four=$'(\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3]'"$next)$next$next"
    letter="$ascii|$two|$three|$four"
  else
    text="ASCII, and this system has no locale for UTF-8 (locale -a)"
    letter=$ascii
  fi
  LC_ALL=C
  for word in "$@"; do
    [[ $word =~ ^($letter)*$ ]] || { printf 'ordinal: the word %q is not %s\n' "$word" "$text" >&2; exit 2; }
  done
)
