# Starts and stops the programs of a Kubernetes control plane on loopback. The other scripts source this file.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../etcd/processes.sh"
source "$here/../etcd/stores.sh"

profile=large memory=2g
kill_leader=0 killed_at=0

# In the background, so that a signal ends the run at once. Meanwhile it kills the store's leader every $kill_leader seconds.
kube() {
  python3 -B "$here/kube.py" "$@" &
  running[kube]=$!
  local code=0
  while ((kill_leader > 0)) && kill -0 "${running[kube]}" 2>/dev/null; do
    sleep 0.2
    if ((SECONDS >= killed_at + kill_leader)); then
      killed_at=$SECONDS
      kill_leader
    fi
  done
  wait "${running[kube]}" || code=$?
  unset 'running[kube]'
  return "$code"
}

# Makes the folder of this run, with a certificate and a token for everybody.
prepare() {
  local program token
  for program in kube-apiserver kube-controller-manager kube-scheduler; do
    [[ -x ${K8S_BIN:-}/$program ]] || refuse "K8S_BIN must name a folder with $program"
  done
  require_free "$PORT"
  begin_run kubernetes
  export KUBE_WORK=$work KUBE_PORT=$PORT
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$work/key.pem" -out "$work/certificate.pem" 2>"$work/openssl.log"
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >"$work/tokens.csv"
  cat >"$work/kubeconfig" <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: admin}}]
clusters: [{name: test, cluster: {server: "https://127.0.0.1:$PORT", certificate-authority: certificate.pem}}]
users: [{name: admin, user: {token: "$token"}}]
END
}

# start_apiserver ENDPOINTS OPTION...
# The reconciler of endpoints refuses a loopback address. No kubelet would take the taint off a new node.
start_apiserver() {
  start apiserver "$K8S_BIN/kube-apiserver" --etcd-servers="$1" --etcd-prefix="/registry-${work##*.}" \
    --etcd-cafile="${ETCD_CACERT:-}" --etcd-certfile="${ETCD_CERT:-}" --etcd-keyfile="${ETCD_KEY:-}" \
    --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$PORT" --endpoint-reconciler-type=none \
    --cert-dir="$work" --tls-cert-file="$work/certificate.pem" --tls-private-key-file="$work/key.pem" \
    --token-auth-file="$work/tokens.csv" --authorization-mode=RBAC \
    --service-account-issuer="https://127.0.0.1:$PORT" --service-account-key-file="$work/key.pem" \
    --service-account-signing-key-file="$work/key.pem" --service-cluster-ip-range=10.0.0.0/24 \
    --disable-admission-plugins=TaintNodesByCondition "${@:2}"
}

# start_controllers OPTION...
# Without the two controllers that look after kubelets.
start_controllers() {
  start controllers "$K8S_BIN/kube-controller-manager" --kubeconfig="$work/kubeconfig" \
    --bind-address=127.0.0.1 --secure-port=0 --flex-volume-plugin-dir="$work/volumes" \
    --controllers='*,-node-lifecycle-controller,-ttl-controller' \
    --root-ca-file="$work/certificate.pem" --service-account-private-key-file="$work/key.pem" "$@"
}

# start_scheduler NAME OPTION...
start_scheduler() {
  start "$1" "$K8S_BIN/kube-scheduler" --bind-address=127.0.0.1 --secure-port=0 "${@:2}"
}

# start_schedulers COUNT
# Each binds the pods that name it, from scheduler-0 on, and does not know the others' plans.
start_schedulers() {
  local i
  # As in a real cluster, flow control applies to them. It exempts an administrator, whose burst of bindings can overwhelm the API server.
  sed 's/user: {token:/user: {as: "system:kube-scheduler", token:/' "$work/kubeconfig" >"$work/scheduler.kubeconfig"
  for ((i = 0; i < $1; i++)); do
    cat >"$work/scheduler-$i.yaml" <<END
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: "$work/scheduler.kubeconfig", qps: 5000, burst: 5000}
leaderElection: {leaderElect: false}
profiles:
  - schedulerName: scheduler-$i
    pluginConfig: [{name: NodeResourcesFit, args: {ignoredResourceGroups: [unlisted.example.com]}}]
END
    start_scheduler "scheduler-$i" --config="$work/scheduler-$i.yaml"
  done
}
