#!/usr/bin/env bash
# Runs a real Kubernetes control plane on a store that speaks etcd's API, and checks it as a user would.
#
#   K8S_BIN=DIR [PORT=N] [KEEP=1] kubernetes.sh ordinal [--tls] [--kill-leader SECONDS]
#   K8S_BIN=DIR ETCD_BIN=DIR [PORT=N] [KEEP=1] kubernetes.sh import
#   K8S_BIN=DIR [PORT=N] [KEEP=1] kubernetes.sh http://127.0.0.1:2379[,http://127.0.0.1:22379...]
#
# The first form starts three replicas of Ordinal. The second begins on etcd, and moves to Ordinal with
# 'ordinal etcd import' while the apiserver is down. The third uses a running store; for https, the variables
# ETCD_CACERT, ETCD_CERT and ETCD_KEY name the files. Use a store made for the test: Kubernetes compacts the past of
# ALL its keys, and leaves its own keys behind.
#
# K8S_BIN holds kube-apiserver, kube-controller-manager and kube-scheduler. The apiserver listens on 127.0.0.1:PORT,
# the other two on nothing. Needs python3 and openssl. The last line is 'N of M hold'; the exit code is 0 if all do.
# Logs stay in a folder under TMPDIR after a failure, or with KEEP=1.
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"

usage="usage: K8S_BIN=DIR [PORT=N] [KEEP=1] kubernetes.sh ordinal [--tls] [--kill-leader SECONDS] | import | ENDPOINTS"
[[ ${1:-} == ordinal || ($# == 1 && $1 != -*) ]] || refuse "$usage"
store=$1 tls=''
shift
while (($#)); do
  if [[ $1 == --tls ]]; then
    tls=1
  elif [[ $1 == --kill-leader && ${2:-} =~ ^[1-9][0-9]*$ ]]; then
    kill_leader=$2
    export KUBE_RETRY=1
    shift
  else
    refuse "$usage"
  fi
  shift
done

prepare
case $store in
ordinal)
  if [[ $tls ]]; then use_tls; fi
  start_ordinal
  killed_at=$SECONDS
  ;;
import) start_etcd ;;
*) endpoints=$store ;;
esac

# Secrets bypass the apiserver's cache, so their lists and watches reach the store.
apiserver=(--watch-cache-sizes='secrets#0' --etcd-compaction-interval=15s --event-ttl=15s
  --etcd-count-metric-poll-period=5s)
# Long enough to outlast the restart of the apiserver.
election=(--leader-elect-lease-duration=180s --leader-elect-renew-deadline=150s)

start_apiserver "$endpoints" "${apiserver[@]}"
if kube check start "${running[apiserver]}"; then
  start_controllers "${election[@]}"
  start_scheduler scheduler --kubeconfig="$work/kubeconfig" "${election[@]}"
  kube check use "${running[apiserver]}" || true
  stop apiserver
  if [[ $store == import ]]; then move_to_ordinal; fi
  start_apiserver "$endpoints" "${apiserver[@]}"
  kube check restart "${running[apiserver]}" || true
fi
stop_all
kube verdict
