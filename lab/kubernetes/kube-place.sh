#!/usr/bin/env bash
# Measures how fast Kubernetes binds the pods of the openb trace to its nodes, on a store of three members.
#
#   K8S_BIN=DIR [ETCD_BIN=DIR] [PORT=N] [KEEP=1] kube-place.sh NODES.csv PODS.csv [--store etcd|ordinal|ENDPOINTS]
#     [--nodes N] [--pods N] [--schedulers N] [--warm-up ROUNDS] [--webhook]
#
# The store is etcd by default. One that runs already is named by its endpoints, and its processor time is not measured.
# All nodes and pods exist before a scheduler starts. Time and processor seconds count from the first bind to the
# last. --pods takes the first N; --nodes takes N at even distances, because the list begins with nodes without GPUs.
# --warm-up first creates, binds and deletes all pods this many times, which lets a store in a JVM compile its code.
# The GPUs of a node are one pool of thousandths: Kubernetes does not fit shares onto single devices.
# Several schedulers get the pods in turn and do not know each other's plans; "nodes_overbooked" counts the result.
# --webhook adds one copy of Ordinal's webhook, with three replicas of its own. "pending_that_fit" counts the pods that
# stay pending although some node has the capacity.
#
# Listens on 127.0.0.1, on ports from PORT to PORT+38. The store's data lies under TMPDIR.
# The last line is the result, in JSON. "watch_resumed" says how often the watch that times the binds fell behind.
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"
source "$here/webhook-copies.sh"

usage="usage: K8S_BIN=DIR [ETCD_BIN=DIR] kube-place.sh NODES.csv PODS.csv [--store STORE] [--nodes N] [--pods N] [--schedulers N] [--warm-up ROUNDS] [--webhook]"
[[ -r ${1:-} && -r ${2:-} ]] || refuse "$usage"
node_list=$1 pod_list=$2 nodes=0 pods=0 schedulers=1 warm_up=0 store=etcd webhook=''
shift 2
while (($#)); do
  if [[ $1 == --webhook ]]; then
    webhook=1
    shift
    continue
  fi
  [[ "$1 ${2:-}" =~ ^--((nodes|pods|schedulers|warm-up)\ [1-9][0-9]*|store\ (etcd|ordinal|https?://.+))$ ]] || refuse "$usage"
  name=${1#--}
  declare "${name//-/_}=$2"
  shift 2
done

prepare
case $store in
etcd) start_etcd ;;
ordinal) start_ordinal ;;
*) endpoints=$store ;;
esac

start_apiserver "$endpoints"
kube ready "${running[apiserver]}"
start_controllers --leader-elect=false
if [[ $webhook ]]; then
  prepare_webhook
  start_pools
  kube install
  start_copy 1
fi
kube load "$node_list" "$pod_list" "$nodes" "$pods" "$schedulers" "$warm_up"
if [[ $webhook ]]; then
  kube serving 1
  kube register 1
fi

# The watch that notes the binds is open before a scheduler starts.
start measure python3 -B "$here/kube.py" measure
kube appears watching
start_schedulers "$schedulers"
for name in "${!running[@]}"; do echo "${name%-*} ${running[$name]}"; done >"$work/processes.new"
mv "$work/processes.new" "$work/processes"

code=0
wait "${running[measure]}" || code=$?
stop_all
cat "$work/measure.log"
exit "$code"
