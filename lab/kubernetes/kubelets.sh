#!/usr/bin/env bash
# Runs a command beside a Kubernetes cluster with real kubelets and containers, and then removes the cluster.
#
#   K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [NODES=N] [IMAGES=FILES] [GATES=A=true] [API_OPTIONS=...] [KEEP=1] kubelets.sh COMMAND...
#
# The nodes are node1 to nodeN, by default one. Each offers all CPUs of the machine and four local volumes. Each has the image
# localhost/busybox:1, and those in IMAGES, which are files from `docker save`. GATES are feature gates for all programs.
#
# The cluster has its own network, mounts, processes and control groups, and no route to the outside. The command runs on the
# control plane's machine, 10.88.0.1, and reaches pods and services. It finds kubectl, helm and Kubernetes' programs on its PATH, and
# the logs in the folder CLUSTER. `ip link set node2 down` cuts a node off. Whatever the command starts ends with the cluster.
#
# Needs root, version 1 of control groups, containerd, runc, iptables, ip, openssl and a static busybox. The exit code is the
# command's, or 2 if the cluster did not start. Logs stay in a folder under TMPDIR after a failure, or with KEEP=1.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
source "$(dirname "$self")/kubelet-sandbox.sh"

export NODES=${NODES:-1}
api=10.88.0.1 services=10.96.0.0/24 gates=--feature-gates=${GATES:-}

refuse() {
  echo "$*" >&2
  exit 2
}

# start NAME COMMAND...
start() {
  "${@:2}" >>"$CLUSTER/$1.log" 2>&1 </dev/null &
}

# await COMMAND...: repeats it until it succeeds.
await() {
  local deadline=$((SECONDS + 300))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || refuse "the cluster did not start: '$*' still fails after 300 s; see $CLUSTER"
    sleep 0.3
  done
}

require_programs() {
  local program
  [[ -x ${K8S_BIN:-}/kubelet ]] || refuse "K8S_BIN must name a folder with kubelet"
  [[ -x ${ETCD_BIN:-}/etcd ]] || refuse "ETCD_BIN must name a folder with etcd"
  for program in bin/{kubectl,helm,coredns} lib/cni/ptp; do
    [[ -x ${KUBELET_TOOLS:-}/$program ]] || refuse "KUBELET_TOOLS must name a folder with $program"
  done
  for program in containerd ctr runc iptables ip openssl busybox; do
    command -v "$program" >/dev/null || refuse "install $program"
  done
  ((EUID == 0)) || refuse "kubelets need root"
  [[ -d /sys/fs/cgroup/memory ]] || refuse "this script needs version 1 of control groups"
}

# The kernel ends all processes of a namespace together with its first one.
outside() {
  (($#)) || refuse "usage: K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [NODES=N] [IMAGES=FILES] kubelets.sh COMMAND..."
  require_programs
  CLUSTER=$(mktemp -d "${TMPDIR:-/tmp}/kubelets.XXXXXX")
  export CLUSTER PATH=$KUBELET_TOOLS/bin:$K8S_BIN:$PATH
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  echo "logs: $CLUSTER" >&2
  make_groups "${CLUSTER##*/}"
  # Otherwise a few busy programs beside the cluster would starve it.
  weigh_as_threads "${CLUSTER##*/}" 8
  STAGE=enter unshare --net --mount --uts --ipc --pid --kill-child --mount-proc "$self" "$@" <&0 &
  wait $!
}

finish() {
  local code=$?
  jobs -pr | xargs -r kill -KILL
  wait 2>/dev/null
  remove_groups "${CLUSTER##*/}"
  rm -rf "$CLUSTER"/{etcd,node*/containerd}
  if ((code == 0)) && [[ -z ${KEEP:-} ]]; then rm -rf "$CLUSTER"; fi
}

enter() {
  join_groups "${CLUSTER##*/}"
  STAGE=inside exec unshare --cgroup "$self" "$@"
}

inside() {
  local n
  unset STAGE {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
  export KUBECONFIG=$CLUSTER/kubeconfig KUBECACHEDIR=$CLUSTER/cache
  export HELM_{CACHE,CONFIG,DATA}_HOME="$CLUSTER/helm"
  pushd "$CLUSTER" >/dev/null
  shield_machine
  ip link set lo up
  ip address add "$api/32" dev lo
  echo 1 >/proc/sys/net/ipv4/ip_forward
  make_busybox_image
  make_credentials
  start_control_plane
  for ((n = 1; n <= NODES; n++)); do add_node "$n"; done
  add_volumes | kubectl create -f - >/dev/null
  for ((n = 1; n <= NODES; n++)); do await kubectl wait --for=condition=Ready "node/node$n" --timeout=20s; done
  await kubectl get serviceaccount default
  popd >/dev/null
  "$@"
}

# It is also the image of each pod's sandbox.
make_busybox_image() {
  local digest
  mkdir -p image/root/bin
  cp "$(command -v busybox)" image/root/bin/busybox
  ln -s busybox image/root/bin/sh
  ln -s busybox image/root/bin/sleep
  tar -C image/root -cf image/layer.tar .
  read -r digest _ < <(sha256sum image/layer.tar)
  cat >image/config.json <<END
{"os": "linux", "architecture": "$(dpkg --print-architecture)", "rootfs": {"type": "layers", "diff_ids": ["sha256:$digest"]},
 "config": {"Cmd": ["/bin/sh", "-c", "trap exit TERM; sleep 999999 & wait"]}}
END
  echo '[{"RepoTags": ["localhost/busybox:1"], "Config": "config.json", "Layers": ["layer.tar"]}]' >image/manifest.json
  tar -C image -cf busybox.tar manifest.json config.json layer.tar
}

make_credentials() {
  local token
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=api -addext "subjectAltName=IP:$api,IP:${services%0/*}1" \
    -keyout key.pem -out certificate.pem 2>openssl.log
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >tokens.csv
  install -m 600 /dev/stdin kubeconfig <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: admin}}]
clusters: [{name: test, cluster: {server: "https://$api:6443", certificate-authority: "$CLUSTER/certificate.pem"}}]
users: [{name: admin, user: {token: "$token"}}]
END
}

start_control_plane() {
  local client=(--kubeconfig=kubeconfig --leader-elect=false --secure-port=0 "$gates")
  start etcd "$ETCD_BIN/etcd" --data-dir etcd --unsafe-no-fsync
  # shellcheck disable=SC2086
  start apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address="$api" --advertise-address="$api" \
    --cert-dir=. --tls-cert-file=certificate.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv \
    --authorization-mode=RBAC --service-account-issuer="https://$api:6443" --service-account-key-file=key.pem \
    --service-account-signing-key-file=key.pem --service-cluster-ip-range="$services" \
    --kubelet-preferred-address-types=InternalIP "$gates" ${API_OPTIONS:-}
  await kubectl get --raw /readyz
  start controllers kube-controller-manager "${client[@]}" --root-ca-file=certificate.pem \
    --service-account-private-key-file=key.pem --flex-volume-plugin-dir=flex
  start scheduler kube-scheduler "${client[@]}"
  cat >Corefile <<END
.:53 {
  bind $api
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG
  }
  cache 30
}
END
  start dns coredns -conf Corefile
  # Nodes reach each other only through this machine, so one proxy serves them all. The zeros leave the kernel's settings alone.
  start proxy kube-proxy --kubeconfig=kubeconfig --hostname-override=node1 --masquerade-all --oom-score-adj=0 \
    --conntrack-max-per-core=0 --conntrack-min=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
}

# add_node N: it has the address 10.88.N.2, and its pods have 10.89.N.0/24.
add_node() {
  make_groups "node$1"
  start "node$1" env STAGE=node unshare --net --mount --uts "$self" "$1"
  await test -d "node$1"
  ip link add "node$1" type veth peer name eth0 netns $!
  ip address add "10.88.$1.1/24" dev "node$1"
  ip link set "node$1" up
  ip route add "10.89.$1.0/24" via "10.88.$1.2"
  ip route append "$services" dev "node$1" src "$api"
}

add_volumes() {
  local n v
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for ((n = 1; n <= NODES; n++)); do
    for v in 1 2 3 4; do
      # As on a file system of its own.
      mkdir -p "node$n/volume$v/lost+found"
      cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: node$n-$v}
spec:
  storageClassName: local
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: "$CLUSTER/node$n/volume$v"}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node$n]}]}]}}
END
    done
  done
}

# node N: runs in the node's own namespaces.
node() {
  local home=$CLUSTER/node$1 folder image
  mkdir -p "$home/cni"
  cd "$home"
  hostname "node$1"
  await ip link set eth0 up
  ip link set lo up
  ip address add "10.88.$1.2/24" dev eth0
  ip route add default via "10.88.$1.1"
  echo 1 >/proc/sys/net/ipv4/ip_forward
  for folder in /run /var/lib /var/log; do mount -t tmpfs tmpfs "$folder"; done
  mount --make-rshared /
  configure_node "$1"
  start "containerd$1" containerd --config containerd.toml
  await ctr version
  for image in "$CLUSTER/busybox.tar" ${IMAGES:-}; do ctr --namespace k8s.io images import "$image"; done
  exec kubelet --config kubelet.yaml --kubeconfig "$KUBECONFIG" --root-dir "$home/kubelet" --cert-dir "$home/pki" \
    --node-ip "10.88.$1.2" --housekeeping-interval 60s "$gates"
}

configure_node() {
  cat >cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods",
 "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.89.$1.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
  cat >containerd.toml <<END
version = 2
root = "$PWD/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/busybox:1"
restrict_oom_score_adj = true
cni = {bin_dir = "$KUBELET_TOOLS/lib/cni", conf_dir = "$PWD/cni"}
END
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupRoot: /node$1
failCgroupV1: false
oomScoreAdj: 0
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [$api]
clusterDomain: cluster.local
resolvConf: ""
makeIPTablesUtilChains: false
volumePluginDir: $PWD/flex
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 0%}
END
}

"${STAGE:-outside}" "$@"
