#!/usr/bin/env bash
# Checks the webhook on three nodes with real kubelets. One copy and its store run beside the API server.
#
#   K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [KEEP=1] [SEED=N] webhook-kubelets.sh CASE...
#
# Each case prints one line that begins with `holds:`. The functions of webhook_kubelets.py and webhook_outages.py describe them:
#
#   race devices jobs preemption rivals unlisted quota resize kubelet   what is admitted, and what is refused
#   expired silent stale storeless claims report-only selector          readiness, and the options that limit the webhook
#   differential crowd                                                  random workloads, see webhook_workloads.py
if [[ -z ${CLUSTER:-} ]]; then NODES=3 exec "$(dirname "${BASH_SOURCE[0]}")/kubelets.sh" "${BASH_SOURCE[0]}" "$@"; fi
PORT=6443 work=$CLUSTER
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"
source "$here/webhook-copies.sh"

(($#)) || refuse "usage: K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [SEED=N] webhook-kubelets.sh CASE..."
export KUBE_WORK=$work KUBE_HOST=10.88.0.1 KUBE_PORT=$PORT SEED=${SEED:-1}
pools_members=1
webhook_options+=(--hold 10s)

restart_copy() {
  stop webhook-1
  start_copy 1 "$@"
  kube serving 1
}

prepare_webhook
start_pools
export POOLS_PROCESS=${running[pools-1]}
kube install
# The copy reaches the API server through its Service, as a pod does. So a case can cut that path alone.
sed -i "s/$KUBE_HOST:$PORT/10.96.0.1:443/" "$work/webhook.kubeconfig"
start_copy 1
start_schedulers 3
export SCHEDULERS="${running[scheduler-0]} ${running[scheduler-1]} ${running[scheduler-2]}"
kube with-kubelets prepare
kube serving 1
kube register 1
for name; do
  case $name in
  claims)
    kube with-kubelets no-claims
    restart_copy
    ;;
  report-only) restart_copy --report-only ;;
  selector) restart_copy --node-selector kubernetes.io/os=linux,kubernetes.io/hostname=node1 ;;
  esac
  kube with-kubelets "$name"
  if [[ $name == report-only || $name == selector ]]; then restart_copy; fi
done
echo "all cases hold"
