#!/usr/bin/env bash
# commands.sh [RUNS]: prints how long commands take on a server with TLS and an agent: the median of RUNS (5) runs, after one more.
# ORDINAL names another launcher, PORT the first of seven free ports. Give an archive its AOT caches first, with config/learn.
set -euo pipefail
runs=${1:-5}
[[ $runs =~ ^[1-9][0-9]*$ ]] || { echo "usage: commands.sh [RUNS], with RUNS of 1 or more; was: $*" >&2; exit 2; }
# shellcheck disable=SC1091
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"
"$ordinal" node profile create user --admin --out "$work/user" >/dev/null
# The manager reads its keys once a second.
# shellcheck disable=SC1091
for _ in {1..20}; do if (. "$work/user/env" && "$ordinal" batch list >/dev/null 2>&1); then break; fi; done

median() { sort -n | sed -n "$(((runs + 1) / 2))p"; }

# measure PROFILE NAME ARGUMENT...: JOB stands for a new name in each run.
measure() (
  # shellcheck disable=SC1091
  . "$1/env"
  profile=${1##*/} name=$2 TIMEFORMAT='%R %U %S'
  shift 2
  for ((run = 0; run <= runs; run++)); do
    # shellcheck disable=SC2086
    { time "$ordinal" $name "${@/#JOB/$profile-$run}" >/dev/null 2>&3; } 3>&2 2>&1
  done | tail -n "$runs" | tr -d ., >"$work/times"
  printf '%-6s %-18s %5d ms %5d ms of processor time\n' "$profile" "$name" \
    "$(awk '{ print $1 + 0 }' "$work/times" | median)" "$(awk '{ print $2 + $3 }' "$work/times" | median)"
)

for profile in "$work/user" "$ORDINAL_NODE_DIR/admin"; do
  measure "$profile" 'batch submit' JOB --image none --memory 16 -- true
  measure "$profile" 'batch list'
done
measure "$work/user" 'cluster instances'
measure "$ORDINAL_NODE_DIR/admin" put user/key value
measure "$ORDINAL_NODE_DIR/admin" get user/key
