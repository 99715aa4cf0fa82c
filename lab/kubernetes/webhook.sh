#!/usr/bin/env bash
# Checks the webhook with a real control plane. Kubernetes runs on etcd, and the pools are in three replicas of Ordinal.
#
#   K8S_BIN=DIR ETCD_BIN=DIR [PORT=N] [KEEP=1] [SEED=N] webhook.sh requests | faults [--long]
#
# `requests` tries each kind of request, and compares what random pods are charged with what the scheduler accepts.
# `faults` runs three schedulers and two copies under a stream of pods. It kills a copy, the store's leader, the API server
# and then both copies. --long does that three times, and also restores an old backup, and destroys the store's data in two ways.
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"
source "$here/webhook-copies.sh"

[[ $* =~ ^(requests|faults( --long)?)$ ]] ||
  refuse "usage: K8S_BIN=DIR ETCD_BIN=DIR [SEED=N] webhook.sh requests | faults [--long]"
export SEED=${SEED:-1}
# Longer than a request takes on a busy machine, and short enough to wait for.
webhook_options+=(--hold 10s)

requests() {
  kube register 1
  kube cases
  kube shapes create
  stop webhook-1
  kube outage
  # A copy that becomes ready has recorded every pod.
  start_copy 1
  kube serving 1
  kube recovered
  kube shapes fit
  start_schedulers 1
  kube shapes verdict
  if grep 'slower TLS' "$work/webhook-1.log"; then return 1; fi
  on_pools stop_members
  kube without-store
}

# fault TEXT: announces it, once the schedulers have bound some more pods.
fault() {
  kube progress
  echo "$1"
}

kill_each_program() {
  fault "killing a copy"
  stop webhook-1
  kube progress
  start_copy 1
  fault "killing the store's leader"
  on_pools kill_leader
  fault "killing the API server"
  stop apiserver
  start_apiserver "$endpoints"
  kube ready "${running[apiserver]}"
  fault "killing both copies"
  stop webhook-1
  stop webhook-2
  start_copy 1
  start_copy 2
}

# shellcheck disable=SC2086
lose_data() {
  "$ordinal" backup save "$work/backup" $POOLS_OPTIONS >>"$work/backup.log" 2>&1
  fault "restoring an earlier backup"
  on_pools stop_members
  rm -r "$work/pools/ordinal"
  "$ordinal" backup restore "$work/backup" --to latest --data "$work/pools/ordinal" --members "$(on_pools ordinal_members)" \
    >>"$work/backup.log" 2>&1
  on_pools start_members start_replica
  fault "deleting all keys"
  "$ordinal" delete --prefix kubernetes/ $POOLS_OPTIONS >>"$work/delete.log"
  fault "formatting all replicas again"
  on_pools stop_members
  rm -r "$work/pools/ordinal"
  start_pools
}

faults() {
  start_copy 2
  start balancer python3 -B "$here/kube.py" balance
  kube serving 2
  kube register 0
  start_schedulers 3
  start stream python3 -B "$here/kube.py" stream
  kill_each_program
  if (($#)); then
    lose_data
    kill_each_program
    kill_each_program
  fi
  kube progress
  kube serving 1 2
  touch "$work/enough"
  local code=0
  wait "${running[stream]}" || code=$?
  cat "$work/stream.log"
  return "$code"
}

prepare
# A store that is formatted again keeps its ID, as it does with the manifest.
cluster_id=$(python3 -c 'import uuid; print(uuid.uuid4())')
MEMBERS=1 start_etcd
start_apiserver "$endpoints"
prepare_webhook --tls
start_pools
kube ready "${running[apiserver]}"
kube install
start_copy 1
kube namespace
kube serving 1
"$@"
