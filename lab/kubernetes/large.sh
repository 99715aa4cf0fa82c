#!/usr/bin/env bash
# Checks that a large Kubernetes cluster comes back after a restart of its API server and a kill of the store's leader.
# The store has three replicas of 2 GiB, TLS and access control.
#
#   K8S_BIN=DIR [MEGABYTES=500] [KINDS=500] [PORT=N] [KEEP=1] large.sh
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"

sizes=("${MEGABYTES:-500}" "${KINDS:-500}")
[[ $# == 0 && ${sizes[*]} =~ ^[1-9][0-9]*\ [1-9][0-9]*$ ]] || refuse "usage: K8S_BIN=DIR [MEGABYTES=N] [KINDS=N] [PORT=N] [KEEP=1] large.sh"
export KUBE_RETRY=1

restart_apiserver() {
  stop apiserver
  start_apiserver "$endpoints"
  echo "       restarted the API server"
}

prepare
start_secured_ordinal
start_apiserver "$endpoints"
kube fill "${running[apiserver]}" "${sizes[@]}"

restart_apiserver
kube intact "${running[apiserver]}" "${sizes[@]}" restart
kill_leader
kube intact "${running[apiserver]}" "${sizes[@]}" failover
restart_apiserver
kill_leader
kube intact "${running[apiserver]}" "${sizes[@]}" both

check_memory
if grep -m 1 'one identity may have' "$work/apiserver.log"; then exit 1; fi
echo "the cluster came back"
