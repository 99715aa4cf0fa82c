#!/usr/bin/env bash
# Checks an unmodified client library of etcd on three replicas.
#
#   [PORT=N] [KEEP=1] clients.sh jetcd|node [--store etcd]
#
# It installs the library from Maven's or npm's registry. With --store etcd, ETCD_BIN names a folder with etcd.
# The last line is 'N of M hold'; the exit code is 0 if all do.
source "$(dirname "${BASH_SOURCE[0]}")/processes.sh"
source "$lab/etcd/stores.sh"

[[ $* =~ ^(jetcd|node)( --store (etcd|ordinal))?$ ]] || refuse "usage: [PORT=N] [KEEP=1] clients.sh jetcd|node [--store etcd]"
client=$1 store=${3:-ordinal}

# Each of these sets $checks, a command that takes the endpoints.
install_jetcd() {
  mvn -B -q -f "$work/jetcd/pom.xml" dependency:build-classpath -Dmdep.outputFile=classpath >&2
  checks=("$("$lab/../packaging/scripts/find-jdk" 25)/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
    -cp "$(<"$work/jetcd/classpath")" "$work/jetcd/JetcdChecks.java")
}

install_node() {
  npm install --prefix "$work/node" --ignore-scripts --prefer-offline --no-audit --no-fund >"$work/npm.log"
  checks=(node "$work/node/checks.mjs")
}

begin_run "$client"
cp -r "$lab/etcd/$client" "$work"
"install_$client"
"start_$store"

# The checks print "kill the leader", and read a line when there is a new one.
mkfifo "$work/said" "$work/answers"
"${checks[@]}" "$endpoints" >"$work/said" <"$work/answers" 2>"$work/checks.log" &
running[checks]=$!
exec 3<"$work/said" 4>"$work/answers"
while IFS= read -r line <&3; do
  if [[ $line == 'kill the leader' ]]; then
    kill_leader 3<&- 4>&-
    leader >&4
  else
    echo "$line"
  fi
done
wait "${running[checks]}" || { tail -n 20 "$work/checks.log" >&2 && exit 1; }
