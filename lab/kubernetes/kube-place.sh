#!/usr/bin/env bash
# Measures how fast Kubernetes binds the pods of the openb trace to its nodes, on an etcd of three members.
#
#   K8S_BIN=DIR ETCD_BIN=DIR [PORT=33001] [KEEP=1] kube-place.sh NODES.csv PODS.csv [--nodes N] [--pods N] [--schedulers N]
#
# All nodes and pods exist before a scheduler starts. Time and processor seconds count from the first bind to the
# last. --pods takes the first N; --nodes takes N at even distances, because the list begins with nodes without GPUs.
# The GPUs of a node are one pool of thousandths: Kubernetes does not fit shares onto single devices.
# Several schedulers get the pods in turn and do not know each other's plans; "nodes_overbooked" counts the result.
#
# Listens on 127.0.0.1, every second port from PORT to PORT+12. etcd's data lies under TMPDIR.
# The last line is the result, in JSON. "watch_resumed" says how often the watch that times the binds fell behind.
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"

usage="usage: K8S_BIN=DIR ETCD_BIN=DIR kube-place.sh NODES.csv PODS.csv [--nodes N] [--pods N] [--schedulers N]"
[[ -r ${1:-} && -r ${2:-} && -x ${ETCD_BIN:-}/etcd ]] || refuse "$usage"
node_list=$1 pod_list=$2 nodes=0 pods=0 schedulers=1
shift 2
while (($#)); do
  [[ $1 =~ ^--(nodes|pods|schedulers)$ && ${2:-} =~ ^[1-9][0-9]*$ ]] || refuse "$usage"
  declare "${1#--}=$2"
  shift 2
done

members='' endpoints=''
for i in 1 2 3; do
  require_free $((PORT + 2 * i))
  require_free $((PORT + 6 + 2 * i))
  members+="${members:+,}etcd-$i=http://127.0.0.1:$((PORT + 6 + 2 * i))"
  endpoints+="${endpoints:+,}http://127.0.0.1:$((PORT + 2 * i))"
done
prepare
for i in 1 2 3; do
  client=http://127.0.0.1:$((PORT + 2 * i)) peer=http://127.0.0.1:$((PORT + 6 + 2 * i))
  start "etcd-$i" "$ETCD_BIN/etcd" --name="etcd-$i" --data-dir="$work/etcd-$i" --initial-cluster="$members" \
    --listen-client-urls="$client" --advertise-client-urls="$client" \
    --listen-peer-urls="$peer" --initial-advertise-peer-urls="$peer"
done

start_apiserver "$endpoints"
kube ready "${running[apiserver]}"
start_controllers --leader-elect=false
kube load "$node_list" "$pod_list" "$nodes" "$pods" "$schedulers"

for ((i = 0; i < schedulers; i++)); do
  cat >"$work/scheduler-$i.yaml" <<END
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: "$work/kubeconfig", qps: 5000, burst: 5000}
leaderElection: {leaderElect: false}
profiles: [{schedulerName: scheduler-$i}]
END
done

# The watch that notes the binds is open before a scheduler starts.
start measure python3 -B "$here/kube.py" measure
kube appears watching
for ((i = 0; i < schedulers; i++)); do
  start_scheduler "scheduler-$i" --config="$work/scheduler-$i.yaml"
done
for name in "${!running[@]}"; do echo "${name%-*} ${running[$name]}"; done >"$work/processes.new"
mv "$work/processes.new" "$work/processes"

code=0
wait "${running[measure]}" || code=$?
stop_all
cat "$work/measure.log"
exit "$code"
