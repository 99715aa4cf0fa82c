#!/usr/bin/env bash
# Checks the largest answers, deletions and leases on replicas with the least memory.
#
#   ETCD_BIN=DIR [MEGABYTES=1075] [KEYS=100000] [MEMBERS=1] [PORT=N] [KEEP=1] bulk.sh
source "$(dirname "${BASH_SOURCE[0]}")/processes.sh"
source "$lab/etcd/stores.sh"

[[ -x ${ETCD_BIN:-}/etcdctl ]] || refuse "ETCD_BIN must name a folder with etcdctl"
keys=${KEYS:-100000}
begin_run bulk
server_options+=(--etcd-max-txn-ops 2048)
start_ordinal
follower=http://127.0.0.1:$(port 0 $(($(leader) % MEMBERS + 1)))
export ORDINAL_ADDRESSES=$(ordinal_addresses)

"$ordinal" backup save "$work/backup" --timeout 60
start backup "$ordinal" backup save "$work/backup" --follow --timeout 60
python3 -B "$lab/etcd/bulk.py" many "$follower" "$keys" "$ordinal" "$work/backup"
stop backup
python3 -B "$lab/etcd/bulk.py" large "$follower" "${MEGABYTES:-1075}"
check_memory
echo "all hold"
