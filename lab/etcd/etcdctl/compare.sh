#!/usr/bin/env bash
# Runs the same etcdctl commands on a new etcd and on a new Ordinal, and compares their output.
#
#   ETCD_BIN=DIR [PORT=N] [KEEP=1] compare.sh
#
# ETCD_BIN holds etcd and etcdctl. The exit code is 0 if the output is the same.
source "$(dirname "${BASH_SOURCE[0]}")/../processes.sh"

(($# == 0)) || refuse "usage: ETCD_BIN=DIR [PORT=N] [KEEP=1] compare.sh"
[[ -x ${ETCD_BIN:-}/etcd && -x $ETCD_BIN/etcdctl ]] || refuse "ETCD_BIN must name a folder with etcd and etcdctl"
begin_run etcdctl

# Each transcript must end by itself, so that it stops its store.
export TMPDIR=$work
PORT=$PORT bash "$lab/etcd/etcdctl/transcript.sh" etcd >"$work/etcd.txt" 2>"$work/etcd.log" &
etcd=$!
code=0
PORT=$((PORT + 20)) bash "$lab/etcd/etcdctl/transcript.sh" ordinal >"$work/ordinal.txt" 2>"$work/ordinal.log" || code=$?
wait "$etcd" || code=$?
if ((code != 0)); then
  tail -n 5 "$work"/{etcd,ordinal}.{txt,log} >&2
  exit "$code"
fi

diff -u -F '^\$ ' --label etcd "$work/etcd.txt" --label Ordinal "$work/ordinal.txt"
commands=$(grep -ac '^\$ ' "$work/etcd.txt") different=$(grep -ac '^(differs ' "$work/etcd.txt")
echo "$((commands - different)) commands give the same output, and $different differ as the manual says"
