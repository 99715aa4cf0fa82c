#!/usr/bin/env bash
# Checks the Helm charts and the released manifests in a cluster with real kubelets.
#
#   K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [ORDINAL=LAUNCHER] [WEED=PROGRAM] [KEEP=1] charts.sh CASE
#
#   install        restricted pod security, a quota for the priority class, racing pods, the loss of two pods, and a deleted namespace
#   life-cycle     installs, upgrades, drains, deletes all pods and uninstalls on three nodes, under a stream of pods
#   failures       with the policy Fail: a killed process, a lost node, pods that are cut off from the API server, and the removal
#   certificates   an authority that expires, a Secret as cert-manager writes it, and the options for reports and shared nodes
#   repairs        with the policy Fail: a wrong image, and deleted parts of the release, each repaired by an upgrade
#   store          the store's chart with TLS, a lost volume, a backup and a restore, and the webhook on that store. It needs WEED
#   manifests      the released manifests, installed as their comments say
#
# Every cluster enforces restricted pod security in the namespace `ordinal`, and allows critical priority classes only with a quota, as
# GKE does. The last line is 'CASE holds'.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/chart-steps.sh"
source "$here/chart-webhook.sh"
source "$here/chart-store.sh"

if [[ ! $* =~ ^(install|life-cycle|failures|certificates|repairs|store|manifests)$ ]]; then
  echo "usage: charts.sh install | life-cycle | failures | certificates | repairs | store | manifests" >&2
  exit 2
fi

if [[ -z ${CLUSTER:-} ]]; then
  files=$(mktemp -d)
  trap 'rm -rf "$files"' EXIT
  "$here/image.sh" "$files/image.tar"
  cat >"$files/admission.yaml" <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: ResourceQuota
    configuration:
      apiVersion: apiserver.config.k8s.io/v1
      kind: ResourceQuotaConfiguration
      limitedResources:
        - resource: pods
          matchScopes: [{scopeName: PriorityClass, operator: In, values: [system-node-critical, system-cluster-critical]}]
END
  if [[ $1 =~ ^(install|certificates|repairs)$ ]]; then nodes=1; else nodes=3; fi
  NODES=$nodes IMAGES=$files/image.tar API_OPTIONS=--admission-control-config-file=$files/admission.yaml \
    "$here/kubelets.sh" "$here/charts.sh" "$1"
  exit
fi

cd "$CLUSTER"
trap 'if (($?)); then describe; fi' EXIT
make_namespace
"check_${1/-/_}"
echo "$1 holds"
