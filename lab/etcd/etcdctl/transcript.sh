#!/usr/bin/env bash
# transcript.sh etcd|ordinal: starts a new store of one member, and prints each command in commands/ with its output.
# IDs and addresses are replaced by names. The files in commands/ use the functions below.
source "$(dirname "${BASH_SOURCE[0]}")/../processes.sh"
MEMBERS=1
source "$lab/etcd/stores.sh"

[[ $# == 1 && $1 =~ ^(etcd|ordinal)$ ]] || refuse "usage: ETCD_BIN=DIR [PORT=N] [KEEP=1] transcript.sh etcd|ordinal"
store=$1
export LC_ALL=C

# For sed. The first two remove the client's own log. The last names the lease that etcdctl takes for a lock.
replacements=(
  '/^\{"level":/d'
  '/^[0-9]{4}[-/][0-9]{2}[-/][0-9]{2} /d'
  's/127\.0\.0\.1:[0-9]+/ADDRESS/g'
  's/("(cluster_id|member_id|raft_term)":|"(ClusterID|MemberID|RaftTerm)" : )[0-9]+/\1ID/g'
  's/(remaining\(|"ttl":|"TTL" : )(5[0-9][0-9]|600)/\1ABOUT_600/g'
  's#^(locks|elections)/([a-z]+)/[0-9a-f]+$#\1/\2/SESSION#'
)

announce() {
  echo "\$ etcdctl ${*@Q}"
}

# ctl ARGUMENT...: runs etcdctl, and prints its output and any exit code.
ctl() {
  announce "$@"
  "${etcdctl[@]}" "$@" 2>&1 || echo "exit code $?"
}

# txn COMPARES THEN ELSE OPTION...: each of the three lists is separated by semicolons.
txn() {
  local list script=''
  for list in "$1" "$2" "$3"; do script+="${list:+${list//; /$'\n'}$'\n'}"$'\n'; done
  echo "if $1 then $2 else $3"
  ctl txn "${@:4}" <<<"$script"
}

# differs ON_ETCD ON_ORDINAL ARGUMENT...: for a difference that the manual lists. The output, as one line, must match the pattern.
differs() {
  local pattern=$1 output
  [[ $store == etcd ]] || pattern=$2
  announce "${@:3}"
  output=$("${etcdctl[@]}" "${@:3}" 2>&1 | tr '\n' ' ') || true
  if [[ $output =~ $pattern ]]; then
    echo "(differs as the manual says)"
  else
    echo "$store does not say '$pattern': $output"
  fi
}

# grant NAME SECONDS: grants a lease, and sets the variable NAME to its ID.
grant() {
  local output id
  output=$(ctl lease grant "$2")
  echo "$output"
  [[ $output =~ lease\ ([0-9a-f]{16})\ granted ]]
  id=${BASH_REMATCH[1]}
  declare -g "$1=$id"
  replacements+=("s/\\b($id|$((16#$id)))\\b/${1^^}/g")
}

revision() {
  "${etcdctl[@]}" get any --write-out fields | sed -n 's/^"Revision" : //p'
}

# begin NAME ARGUMENT...: runs etcdctl in the background.
begin() {
  announce "${@:2}"
  : >"$work/$1.log"
  start "$1" "${etcdctl[@]}" "${@:2}"
}

# eventually COMMAND...: waits until it succeeds.
eventually() {
  local deadline=$((SECONDS + 30))
  until "$@"; do
    ((SECONDS < deadline)) || refuse "$store: not within 30 s: $*"
    sleep 0.02
  done
}

has_printed() {
  grep -aq -- "$2" "$work/$1.log"
}

has_keys() {
  [[ $("${etcdctl[@]}" get "$1" --prefix --keys-only | grep -c .) == "$2" ]]
}

# end NAME PATTERN: waits until that command has printed PATTERN, interrupts it, and prints its output.
end() {
  eventually has_printed "$1" "$2"
  stop "$1" TERM
  echo "output of $1:"
  cat "$work/$1.log"
}

# watched LAST ARGUMENT...: watches until LAST is printed.
watched() {
  begin watch watch "${@:2}"
  end watch "$1"
}

begin_run "$store"
"start_$store"
etcdctl=("$ETCD_BIN/etcdctl" --endpoints "$endpoints" --dial-timeout 30s --command-timeout 30s)
cd "$work"
for topic in keys ranges transactions history watches leases locks maintenance differences; do
  echo "# $topic"
  source "$lab/etcd/etcdctl/commands/$topic.sh"
done >"$work/raw.txt" </dev/null
sed -E "${replacements[@]/#/-e}" "$work/raw.txt"
