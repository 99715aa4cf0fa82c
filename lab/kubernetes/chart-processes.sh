#!/usr/bin/env bash
# Checks the Helm charts with a bare API server. Their pods are processes, with the commands, variables and rights that the charts give
# them. It needs root and jq, and runs in a network of its own.
#
#   K8S_BIN=DIR ETCD_BIN=DIR KUBELET_TOOLS=DIR [ORDINAL=LAUNCHER] [KEEP=1] chart-processes.sh CASE
#
#   founding   a store with TLS is founded once and restored once, whatever is applied again or lost
#   adoption   a store with short member names and no record keeps its names and its data, gets its administrator, and is not founded again
#   webhook    installed as Argo CD does it: a stranger, a spent quota, and another webhook that is slow
#
# The last line is 'CASE holds'.
if [[ -z ${OWN_NETWORK:-} ]]; then OWN_NETWORK=1 exec unshare --net --mount bash "${BASH_SOURCE[0]}" "$@"; fi
ip link set lo up
PORT=6443
source "$(dirname "${BASH_SOURCE[0]}")/control-plane.sh"
[[ $* =~ ^(founding|adoption|webhook)$ ]] || refuse "usage: chart-processes.sh founding | adoption | webhook"
ORDINAL=$ordinal
source "$here/chart-steps.sh"
PATH=$KUBELET_TOOLS/bin:$PATH
first=6f1c0a52-9d3e-4a7b-8f21-5f0c9b7e1d44

k() { kubectl --namespace shop "$@"; }

# sync_chart CHART VALUES: like Argo CD, it leaves out Leases.
sync_chart() {
  helm template "$1" "$release/charts/$1" --namespace shop --set "image=ordinal,$2" |
    awk 'BEGIN { RS = ORS = "\n---\n" } !/\nkind: Lease\n/' | quietly k apply -f -
}

# log_in ACCOUNT: writes pod.kubeconfig.
log_in() {
  sed "s/token: \"[^\"]*\"/token: $(k create token "$1")/; s/user: admin/&, namespace: shop/" kubeconfig >pod.kubeconfig
}

# sync_store DOMAIN VALUES: applies the store's chart. Its pods have names only in this domain.
sync_store() {
  local pod
  { echo 127.0.0.1 localhost; for pod in 0 1 2; do echo "127.0.0.1$pod ordinal-$pod.ordinal-peers$1"; done; } >hosts
  [[ hosts -ef /etc/hosts ]] || mount --bind hosts /etc/hosts
  [[ -d certs ]] || quietly "$ordinal" cert "$(printf "ordinal-%d.ordinal-peers$1," 0 1 2)ordinal" --client admin
  mv certs/ordinal-0.*.pem certs/replica.pem 2>/dev/null || true
  sync_chart ordinal "tls.enabled=true,tls.certificate=replica.pem,tls.key=,tls.authority=,administrator=admin,options=--memory 512m,$2"
  log_in ordinal-replica
  k get statefulset/ordinal -o json >set.json
  k get configmaps -o json >maps.json
  addresses=$(printf "ordinal-%d.ordinal-peers$1:7001," 0 1 2)
}

# container POD KIND: writes the script POD-KIND.sh, which runs the pod's first container of that kind.
container() {
  jq -r --arg kind "$2" --slurpfile maps maps.json '.spec.template.spec[$kind][0]
    | (.envFrom[] as $from | $maps[0].items[] | select(.metadata.name == $from.configMapRef.name) | .data | to_entries[]
        | "export \($from.prefix)\(.key)=\(.value | @sh)"),
      (.env[]? | "export \(.name)=\(.value | @sh)"),
      "BACKUP_access=", "exec \(.command | @sh)"' set.json |
    sed "s|/ordinal/ordinal|$ordinal|; s|/ordinal/config/supervise|$ordinal|; s|/data|$work/volume-$1|g; s|/certs|$work/certs|
      s|0\.0\.0\.0|127.0.0.1$1|g; 1i export HOSTNAME=ordinal-$1 KUBECONFIG=$work/pod.kubeconfig" >"$1-$2.sh"
}

initialize() {
  mkdir -p "volume-$1"
  container "$1" initContainers
  bash "$1-initContainers.sh"
}

run_pod() {
  quietly initialize "$1"
  container "$1" containers
  start "pod-$1" bash "$1-containers.sh"
}

as_admin() { "$ordinal" "$@" --addresses "${addresses%,}" --tls-cert certs/admin.pem; }
as_stranger() { "$ordinal" "$@" --addresses "${addresses%,}" --tls-ca certs/ca.pem; }
is_ready() { curl --silent --fail "http://127.0.0.1$1:7201/ready"; }

# lose_volumes POD...: each must join afterwards.
lose_volumes() {
  local pod
  for pod; do
    rm -r "volume-$pod"
    says 'has started before' initialize "$pod" || fail "pod $pod has founded the store again"
    [[ ! -e volume-$pod/ticket ]] || fail "pod $pod has kept its ticket"
  done
}

check_founding() {
  local pod options
  sync_store .shop.svc "start=new,cluster=$first"
  for pod in 0 1 2; do run_pod "$pod"; done
  eventually as_admin put task/web running
  says 'ordinal-2.ordinal-peers.shop.svc:7001' as_admin member list || fail "the members' names lack their namespace"
  says 'no right' as_stranger delete task/web || fail "a stranger may delete a key"
  quietly as_admin backup save "$work/backup"

  step "one volume is lost"
  stop pod-2
  lose_volumes 2
  run_pod 2
  eventually is_ready 2

  step "the same values are applied again, two volumes are lost, and the third pod is late"
  for pod in 0 1 2; do stop "pod-$pod"; done
  sync_store .shop.svc "start=new,cluster=$first"
  lose_volumes 1 2
  for pod in 1 2; do run_pod "$pod"; done
  for pod in 1 2; do eventually curl --silent --fail "http://127.0.0.1$pod:7201/health"; done
  as_admin get task/web --timeout 5 >>steps.log 2>&1 || (($? != 4)) || fail "an acknowledged key does not exist"
  for pod in 1 2; do
    not is_ready "$pod" || fail "pod $pod is ready without the data"
    stop "pod-$pod"
  done

  step "restoring"
  options=$("$ordinal" backup restore "$work/backup" --to latest --dry-run | tail -n 1 | xargs)
  sync_store .shop.svc "start=restore,cluster=${options##* },restore=${options% --cluster*},backup.destination=$work/backup,backup.endpoint=x"
  says "holds the store $first" initialize 0 || fail "the volume of another store is accepted"
  rm -r volume-?
  for pod in 0 1; do run_pod "$pod"; done
  eventually says running as_admin get task/web
  for pod in 0 1; do stop "pod-$pod"; done
  lose_volumes 0

  step "returning to the first values, after all volumes are lost"
  sync_store .shop.svc "start=new,cluster=$first"
  lose_volumes 0
}

# Fails until the account is clearly younger than the StatefulSet.
renew_account() {
  k delete serviceaccount ordinal-replica && k create serviceaccount ordinal-replica && log_in ordinal-replica &&
    k get statefulset/ordinal serviceaccount/ordinal-replica -o json | jq -e '[.items[].metadata.creationTimestamp | fromdate] | .[1] > .[0] + 2'
}

check_adoption() {
  local pod members=''
  sync_store '' "start=new,cluster=$first"
  for pod in 0 1 2; do members+=",$((pod + 1))=ordinal-$pod.ordinal-peers:7101/ordinal-$pod.ordinal-peers:7001"; done
  for pod in 0 1 2; do
    quietly "$ordinal" format --dir "volume-$pod/replica" --node $((pod + 1)) --cluster "$first" --members "${members#,}"
    start "pod-$pod" "$ordinal" server --dir "volume-$pod/replica" --node $((pod + 1)) --memory 512m --tls-cert certs/replica.pem --require-tls
  done
  eventually as_stranger put task/web running
  # The account comes only with the upgrade.
  eventually renew_account
  step "replacing one pod after the other, of which the first has lost its volume"
  for pod in 2 1 0; do
    stop "pod-$pod" TERM
    if ((pod == 2)); then lose_volumes 2; fi
    run_pod "$pod"
    eventually is_ready "$pod"
  done
  eventually says 'no right' as_stranger get task/web
  says running as_admin get task/web || fail "the store has lost a key"
  eventually as_admin status --strict
  step "a pod restarts while the API server is down"
  stop apiserver
  stop pod-0 TERM
  run_pod 0
  eventually is_ready 0
}

# start_copy N: the first listens at the address of the Service.
start_copy() {
  local listen=127.0.0.1$1:7443 words
  if (($1 == 1)); then listen=$service:443; fi
  mapfile -t words < <(k get deployment/ordinal-webhook -o json | jq -r '.spec.template.spec.containers[0].args[]' |
    sed "s/\$(POD_IP)/127.0.0.1$1/; s/0\.0\.0\.0:7443/$listen/; s/0\.0\.0\.0/127.0.0.1$1/")
  start "copy-$1" env KUBECONFIG="$work/pod.kubeconfig" ORDINAL_JAVA_OPTS="-Djava.io.tmpdir=$work" "$ordinal" "${words[@]}"
}

has_admitted() { curl --silent http://127.0.0.11:7444/metrics | grep -E "seconds_count\{result=\"admitted\"\} $1\$"; }

# It accepts connections and never answers, so the API server waits for its whole timeout.
add_slow_webhook() {
  start slow python3 -c 'import signal, socket; port = socket.create_server(("127.0.0.1", 8443)); signal.pause()'
  quietly kubectl create -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: slow}
webhooks:
  - {name: slow.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, timeoutSeconds: 10,
     clientConfig: {url: "https://127.0.0.1:8443/"}, objectSelector: {matchLabels: {run: slow}},
     rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
END
}

check_webhook() {
  local copy service creation size='{"cpu": "4", "pods": "9"}'
  quietly kubectl create serviceaccount default
  quietly kubectl create -f - <<<'{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node1"}}'
  quietly kubectl patch node node1 --subresource status --patch "{\"status\": {\"capacity\": $size, \"allocatable\": $size}}"
  add_slow_webhook
  sync_chart ordinal-webhook failurePolicy=Fail
  log_in ordinal-webhook
  service=$(k get service/ordinal-webhook -o 'jsonpath={.spec.clusterIP}')
  ip address add "$service/32" dev lo
  for copy in 1 2 3; do start_copy "$copy"; done
  for copy in 1 2 3; do eventually curl --silent --fail "http://127.0.0.1$copy:7444/ready"; done
  eventually denies
  step "applying it again"
  sync_chart ordinal-webhook failurePolicy=Fail
  denies || fail "the API server has lost its way to the webhook"
  says "webhook's registration" curl --silent --insecure --data '{"request": {"uid": "1"}}' "https://$service/" || fail "a stranger is served"

  step "a pod is over its quota"
  quietly kubectl create quota none --hard pods=0
  quietly kubectl patch quota none --subresource status --patch '{"status": {"hard": {"pods": "0"}, "used": {"pods": "0"}}}'
  says 'denied the request: exceeded quota: none' place ghost node1 4 || fail "a pod that is over its quota holds capacity"
  quietly kubectl delete quota none

  step "another webhook is slow"
  quietly place slow node1 3 &
  creation=$!
  eventually has_admitted 1
  says 'insufficient cpu' place quick node1 3 || fail "the node is overbooked"
  wait "$creation"
}

prepare
CLUSTER=$work
cd "$work"
export KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache ORDINAL_BRIEF=1
MEMBERS=1 start_etcd
start_apiserver "$endpoints"
kube ready "${running[apiserver]}"
quietly kubectl create namespace shop
"check_$1"
echo "$1 holds"
