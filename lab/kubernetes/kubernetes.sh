#!/usr/bin/env bash
# Runs a real Kubernetes control plane on a store that speaks etcd's API, and checks it as a user would.
#
#   K8S_BIN=DIR [PORT=33001] [KEEP=1] kubernetes.sh http://127.0.0.1:2379[,http://127.0.0.1:22379...]
#
# K8S_BIN holds kube-apiserver, kube-controller-manager and kube-scheduler. The apiserver listens on 127.0.0.1:PORT,
# the other two on nothing. Needs python3 and openssl. The last line is 'N of M hold'; the exit code is 0 if all do.
# Logs stay in a folder under TMPDIR after a failure, or with KEEP=1.
#
# Use a store made for the test: Kubernetes compacts the past of ALL its keys, and leaves its own keys behind.
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"

[[ $# == 1 && $1 != -* ]] || refuse "usage: K8S_BIN=DIR [PORT=N] [KEEP=1] kubernetes.sh ETCD_ENDPOINTS"
prepare
# Secrets bypass the apiserver's cache, so their lists and watches reach the store.
apiserver=("$1" --watch-cache-sizes='secrets#0' --etcd-compaction-interval=15s --event-ttl=15s
  --etcd-count-metric-poll-period=5s)
# Long enough to outlast the restart of the apiserver.
election=(--leader-elect-lease-duration=180s --leader-elect-renew-deadline=150s)

start_apiserver "${apiserver[@]}"
if kube check start "${running[apiserver]}"; then
  start_controllers "${election[@]}"
  start_scheduler scheduler --kubeconfig="$work/kubeconfig" "${election[@]}"
  kube check use "${running[apiserver]}" || true
  stop apiserver
  start_apiserver "${apiserver[@]}"
  kube check restart "${running[apiserver]}" || true
fi
stop_all
kube verdict
