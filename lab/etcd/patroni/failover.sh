#!/usr/bin/env bash
# Runs two PostgreSQL servers under an unmodified Patroni on three replicas, through a failover and a switchover.
#
#   [PG_BIN=DIR] [PORT=N] [KEEP=1] failover.sh [--store etcd]
#
# It needs patroni and patronictl on the path. PG_BIN holds PostgreSQL's programs; by default it is Debian's newest folder.
# PostgreSQL refuses to run as root, so root runs the servers as the user postgres. Everything listens on 127.0.0.1.
# With --store etcd, ETCD_BIN names a folder with etcd. The exit code is 0 if every step holds.
source "$(dirname "${BASH_SOURCE[0]}")/../processes.sh"
source "$lab/etcd/stores.sh"

[[ $* =~ ^(--store (etcd|ordinal))?$ ]] || refuse "usage: [PG_BIN=DIR] [PORT=N] [KEEP=1] failover.sh [--store etcd]"
store=${2:-ordinal}
PG_BIN=${PG_BIN:-$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)}
[[ -x $PG_BIN/postgres ]] || refuse "PG_BIN must name a folder with PostgreSQL's programs"
command -v patroni >/dev/null || refuse "patroni is not on the path; Debian has it: apt install patroni python3-etcd"

# After the ports of the store.
declare -A database_port=([one]=$((PORT + 20)) [two]=$((PORT + 22))) rest_port=([one]=$((PORT + 24)) [two]=$((PORT + 26)))
as_postgres=()
if ((EUID == 0)); then as_postgres=(setpriv --reuid=postgres --regid=postgres --clear-groups); fi

configure() {
  require_free "${database_port[$1]}"
  require_free "${rest_port[$1]}"
  cat >"$work/patroni/$1.yml" <<END
scope: test
name: $1
etcd3: {hosts: "${endpoints//http:\/\//}"}
restapi: {listen: "127.0.0.1:${rest_port[$1]}", connect_address: "127.0.0.1:${rest_port[$1]}"}
watchdog: {mode: "off"}
bootstrap:
  dcs: {ttl: 30, loop_wait: 2, retry_timeout: 12, postgresql: {use_pg_rewind: true}}
  initdb: [data-checksums, no-sync]
postgresql:
  listen: 127.0.0.1:${database_port[$1]}
  connect_address: 127.0.0.1:${database_port[$1]}
  bin_dir: $PG_BIN
  data_dir: $work/patroni/$1
  pgpass: $work/patroni/$1.pgpass
  parameters: {unix_socket_directories: "", shared_buffers: 16MB}
  pg_hba: [host all all 127.0.0.1/32 md5, host replication all 127.0.0.1/32 md5]
  authentication:
    superuser: {username: postgres, password: "$PGPASSWORD"}
    replication: {username: replicator, password: "$PGPASSWORD"}
END
}

start_server() {
  start "$1" "${as_postgres[@]}" patroni "$work/patroni/$1.yml"
}

# Ends Patroni and its PostgreSQL like a loss of power: nobody gives up the leader's key.
crash() {
  stop "$1"
  "${as_postgres[@]}" "$PG_BIN/pg_ctl" stop --mode immediate --pgdata "$work/patroni/$1" >>"$work/$1.log" 2>&1 || true
}

# PostgreSQL outlives a killed Patroni.
stop_all() {
  local name
  for name in "${!running[@]}"; do
    if [[ $name == store-* ]]; then stop "$name"; else crash "$name"; fi
  done
}

sql() {
  "$PG_BIN/psql" -XAtq -h 127.0.0.1 -p "${database_port[$1]}" -U postgres -c "$2"
}

# answers SERVER QUERY RESULT
answers() {
  [[ $(sql "$1" "$2") == "$3" ]]
}

# The timeline grows with each promotion.
is_primary_on_timeline() {
  answers "$1" 'select substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)::int' "$2"
}

has_rows() {
  answers "$1" "select pg_is_in_recovery(), string_agg(word, ' ' order by id) from words" "t|$2"
}

control() {
  patronictl -c "$work/patroni/one.yml" "$@"
}

is_listed() {
  [[ $(control list -f tsv | cut -f 2,4,5 | tail -n +2 | xargs) =~ ^$1$ ]]
}

# holds TITLE COMMAND...: waits until the command succeeds, or ends the run.
holds() {
  local deadline=$((SECONDS + 180))
  until "${@:2}" >>"$work/checks.log" 2>&1; do
    ((SECONDS < deadline)) || { echo "FAILS  $1" && exit 1; }
    sleep 1
  done
  echo "holds  $1"
}

begin_run patroni
"start_$store"
PGPASSWORD=$(python3 -c 'import secrets; print(secrets.token_hex())')
export PGPASSWORD PGCONNECT_TIMEOUT=10
mkdir -m 700 "$work/patroni"
configure one
configure two
if ((EUID == 0)); then chmod o+x "$work" && chown -R postgres: "$work/patroni"; fi
cd "$work/patroni"

start_server one
holds "the first server becomes the primary" is_primary_on_timeline one 1
sql one "create table words (id serial, word text); insert into words (word) values ('first')"
start_server two
holds "the second server finds it, and replicates" has_rows two first
holds "patronictl lists both" is_listed 'one Leader running two Replica (running|streaming)'

kill_leader
leader >/dev/null
control edit-config --force --pg work_mem=5MB >>"$work/checks.log"
holds "after the death of the store's leader, a new setting reaches the replica" answers two 'show work_mem' 5MB
holds "the primary has stayed" is_primary_on_timeline one 1

crash one
holds "after a crash of the primary, its lease ends and the replica takes over" is_primary_on_timeline two 2
sql two "insert into words (word) values ('second')"
start_server one
holds "the old primary returns as a replica" has_rows one 'first second'

holds "patronictl lists the new roles" is_listed 'one Replica (running|streaming) two Leader running'
control switchover --force --candidate one >>"$work/checks.log"
holds "a switchover makes it the primary again" is_primary_on_timeline one 3
sql one "insert into words (word) values ('third')"
holds "the other server follows it" has_rows two 'first second third'
