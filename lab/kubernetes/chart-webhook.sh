# shellcheck shell=bash disable=SC2154
# The cases of charts.sh for the webhook's chart, with its own store.

epoch() { k get configmap ordinal-webhook-seating -o 'jsonpath={.data.seating}' | jq -r .epoch; }
copies() { pods ordinal-webhook | cut -d ' ' -f 1; }

serves() {
  eventually are_ready ordinal-webhook 3
  eventually denies
}

# keeps_store COMMAND... and replaces_store COMMAND...: the webhook must serve again after it.
keeps_store() {
  local before
  before=$(epoch)
  "$@"
  serves
  [[ $(epoch) == "$before" ]] || fail "the pods have begun a new store after: $*"
}

replaces_store() {
  local before
  before=$(epoch)
  "$@"
  eventually not says "$before" epoch
  serves
}

# delete_copies COUNT OPTION...
delete_copies() {
  copies | sed -n "1,$1p" | quietly xargs kubectl --namespace ordinal delete pod --wait=false "${@:2}"
}

# The registration stays, and its policy is Fail. Kubernetes deletes nothing else in a namespace while one of its pods is stuck.
check_deleted_namespace() {
  step "deleting the namespace"
  quietly k patch pod "$(copies | head -n 1)" --patch '{"metadata": {"finalizers": ["example.com/stuck"]}}'
  quietly kubectl delete namespace ordinal --wait=false
  eventually trial node1 1000
  says Fail kubectl get validatingwebhookconfiguration ordinal-webhook -o yaml || fail "the registration is gone"
  pod_runs
}

# race NAME SIZE: prints the webhook's verdict. On a busy machine, a review may time out first.
race() {
  local answer tries=30
  while answer=$(place "$1" node1 "$2" 2>&1) || true; [[ $answer == *'failed calling webhook'* ]] && ((--tries)); do sleep 1; done
  echo "$answer"
}

# The copies share one node, of which each racer asks for two fifths of what they leave.
check_race() {
  local n size racers=()
  size=$((($(kubectl get node node1 -o 'jsonpath={.status.allocatable.cpu}') * 1000 - 750) * 2 / 5))
  for n in {1..8}; do
    race "racer-$n" "${size}m" >>race.log &
    racers+=($!)
  done
  wait "${racers[@]}"
  [[ $(grep -c created race.log) == 2 && $(grep -c 'insufficient cpu' race.log) == 6 ]] || fail "not 2 of 8 were admitted: $(<race.log)"
  quietly kubectl delete pods --all --grace-period 1 --wait=false
}

check_install() {
  step "installing"
  chart install ordinal-webhook --set failurePolicy=Fail,hold=1s
  serves
  step "racing"
  check_race
  step "two pods lose their data"
  replaces_store delete_copies 2 --grace-period 1
  pod_runs
  check_deleted_namespace
}

check_repairs() {
  local part
  step "installing with a wrong image, and upgrading"
  chart install ordinal-webhook --set failurePolicy=Fail,hold=1s,image=localhost/none:1,imagePullPolicy=Never
  eventually says '(.*ErrImageNeverPull){3}' k get pods
  chart upgrade ordinal-webhook --reuse-values --wait --timeout 5m
  serves
  for part in {service,clusterrolebinding,deployment}/ordinal-webhook configmap/ordinal-webhook-seating; do
    step "deleting $part, and upgrading"
    quietly k delete "$part"
    eventually trial node1 1000
    if [[ $part == service/* ]]; then
      eventually says 'switched off' curl --silent "http://$(pods ordinal-webhook | sed -n '1s/.* //p'):7444/ready"
    fi
    pod_runs
    chart upgrade ordinal-webhook --reuse-values --wait --timeout 5m
    serves
  done
}

# Creates a short job every second.
stream() {
  local n
  for ((n = 0; n < 3600; n++)); do
    kubectl create -f - <<END
{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "job-$n"}, "spec": {"ttlSecondsAfterFinished": 0, "template": {"spec": {
  "restartPolicy": "Never", "terminationGracePeriodSeconds": 1,
  "containers": [{"name": "a", "image": "localhost/busybox:1", "command": ["sleep", "1"], "resources": {"requests": {"cpu": "10m"}}}]}}}}
END
    [[ ! -e enough ]] || break
    sleep 1
  done
}

# Prints the time of each change of a pod in milliseconds, with the pod's name, node and reason of failure.
follow_pods() {
  local line
  kubectl get pods --watch -o 'jsonpath={.metadata.name} {.spec.nodeName} {.status.reason}{"\n"}' |
    while read -r line; do echo "$((${EPOCHREALTIME/./} / 1000)) $line"; done
}

# Prints the number of pods that were bound, the longest wait for that in milliseconds, and the numbers of waiting and failed pods.
waits() {
  awk '!($2 in created) { created[$2] = $1; waiting++ }
    $3 != "" && !($2 in bound) { bound[$2]; count++; waiting--; if ($1 - created[$2] > longest) longest = $1 - created[$2] }
    $4 ~ /^OutOf/ { failed++ }
    END { print count + 0, longest + 0, waiting + 0, failed + 0 }' pods.log
}

has_bound() {
  local count
  read -r count _ < <(waits)
  ((count >= $1))
}

# phase TEXT: announces it, once some more pods have been bound.
phase() {
  local count longest
  read -r count longest _ < <(waits)
  eventually has_bound $((count + 5))
  step "$1 (so far $count pods, of which the slowest waited $longest ms)"
}

# keeps_checking COMMAND...: the webhook must deny an oversized pod all the while.
keeps_checking() {
  local prober passed
  rm -f checked
  while [[ ! -e checked ]]; do
    if denies >/dev/null; then echo denied; else echo passed; fi
    sleep 0.5
  done >trials.log &
  prober=$!
  "$@"
  touch checked
  wait "$prober"
  passed=$(grep -c passed trials.log) || true
  ((passed == 0)) || fail "$passed of $(wc -l <trials.log) oversized pods passed during '$*':
$(grep '^W.*failing open' apiserver.log | tail -n 5)"
}

upgrade() {
  chart upgrade ordinal-webhook --set javaOptions=-Xmx900m --wait --timeout 5m
}

drain() {
  local node
  node=$(k get pods -o 'jsonpath={.items[0].spec.nodeName}')
  quietly kubectl drain "$node" --timeout 5m
  quietly kubectl uncordon "$node"
}

check_requests() {
  local pod
  says '^750 1536$' jq -r '[.items[].spec.containers[].resources.requests]
    | "\(map(.cpu | rtrimstr("m") | tonumber) | add) \(map(.memory | rtrimstr("Mi") | tonumber) | add)"' <(k get pods -o json) ||
    fail "the pods do not request 750m and 1536Mi"
  for pod in $(copies); do
    k exec "$pod" -- grep VmHWM /proc/1/status | awk '{ printf "        a pod has used %d MiB\n", $2 / 1024; exit $2 > 512 * 1024 }' ||
      fail "$pod has used more memory than it requests"
  done
}

check_life_cycle() {
  local producer count longest failed
  follow_pods >pods.log &
  quietly stream &
  producer=$!
  phase "installing"
  chart install ordinal-webhook --wait --timeout 5m
  serves
  phase "upgrading"
  keeps_checking keeps_store upgrade
  phase "draining a node"
  keeps_checking keeps_store drain
  check_requests
  phase "deleting all pods at once"
  replaces_store delete_copies 3
  phase "uninstalling"
  quietly helm uninstall ordinal-webhook --namespace ordinal --wait
  eventually says 'No resources' k get pods,secrets
  says 'not found' k get configmap ordinal-webhook-seating || fail "the seating is left"
  says 'not found' kubectl get validatingwebhookconfiguration ordinal-webhook || fail "the registration is left"
  phase "ending the stream"
  touch enough
  wait "$producer"
  eventually says ' 0 [0-9]+$' waits
  read -r count longest _ failed < <(waits)
  step "$count pods were bound, of which the slowest waited $longest ms, and $failed failed"
  ((longest <= 15000 && failed == 0)) || fail "a pod has failed, or waited for more than 15 s"
}

# The pod keeps its address. The cluster has its own process IDs.
kill_process() {
  local address
  read -r _ address < <(pods ordinal-webhook)
  kill -KILL "$(pgrep --full -- "--pod-ip=$address ")"
  eventually says '[1-9]' k get pods -o 'jsonpath={..restartCount}'
}

lose_node() {
  local pod
  read -r pod _ < <(pods ordinal-webhook)
  lost=$(k get pod "$pod" -o 'jsonpath={.spec.nodeName}')
  [[ $(k get pods --field-selector "spec.nodeName=$lost" -o name) == "pod/$pod" ]] || fail "the pods are not spread over the nodes"
  ip link set "$lost" down
  eventually not says "$pod" copies
}

# The old pods still reach each other, so their store keeps running beside that of their successors.
check_two_stores() {
  local old before pod address
  old=$(pods ordinal-webhook) before=$(epoch)
  while read -r pod address; do
    iptables -t raw -A PREROUTING -s "$address" -d 10.96.0.1 -j DROP
    quietly k label pod "$pod" app=cut-off --overwrite
  done <<<"$old"
  eventually not says "$before" epoch
  while read -r pod address; do
    says 'seat' curl --silent "http://$address:7444/ready" || fail "$pod is not fenced, although a new store has begun"
  done <<<"$old"
  serves
  step "they reach it again"
  keeps_store iptables -t raw -F PREROUTING
  while read -r pod address; do
    eventually says 'waits for one of' curl --silent "http://$address:7444/ready"
  done <<<"$old"
  quietly k delete pods -l app=cut-off --wait=false
}

# Anybody can reach the store's port, and trust its authority.
check_stranger() {
  local address
  read -r _ address < <(pods ordinal-webhook)
  k get secret ordinal-webhook-authority -o 'jsonpath={.data.ca\.crt}' | base64 -d >authority.pem
  says 'it has no right at all' "$ordinal" put kubernetes/epoch x --addresses "$address:7001" --tls-ca authority.pem ||
    fail "the store lets a stranger write"
  # shellcheck disable=SC2016
  says kubernetes/node/node1 k exec deploy/ordinal-webhook -- bash -c \
    '/ordinal/ordinal pools kubernetes/node/ --addresses $POD_IP:7001 --tls-cert /tmp/ordinal-pod-*/own.pem' ||
    fail "a pod cannot read its store as the manual says"
}

check_failures() {
  local lost side
  step "installing, while one founder cannot reach the others"
  for side in --source --destination; do iptables -t raw -A PREROUTING "$side" 10.89.3.0/24 -p tcp --dport 7101 -j DROP; done
  chart install ordinal-webhook --set failurePolicy=Fail,hold=5s
  eventually says 'joining the store [0-9a-f]' k logs -l app=ordinal-webhook --tail 500
  iptables -t raw -F PREROUTING
  serves
  check_stranger
  step "killing a process"
  keeps_store kill_process
  step "losing a node"
  keeps_store lose_node
  pod_runs
  step "cutting all pods off from the API server"
  check_two_stores
  step "killing all pods"
  replaces_store delete_copies 3 --force --grace-period 0
  pod_runs
  step "uninstalling"
  quietly helm uninstall ordinal-webhook --namespace ordinal
  pod_runs
}

# make_authority NAME DAYS
make_authority() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days "$2" -subj "/CN=$1" -keyout "$1.key" -out "$1.crt" 2>>steps.log
}

# put_secret NAME OPTION...
put_secret() {
  k create secret generic "$@" --dry-run=client -o yaml | quietly k apply --server-side --force-conflicts -f -
}

# issue AUTHORITY: writes the Secret `given` as cert-manager does, with an RSA key in PKCS #1.
issue() {
  make_authority "$1" 90
  openssl genrsa -traditional -out tls.key 2048 2>>steps.log
  openssl req -x509 -key tls.key -CA "$1.crt" -CAkey "$1.key" -days 90 -subj / -out tls.crt \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=critical,DNS:ordinal-webhook.ordinal.svc
  put_secret given --type kubernetes.io/tls --from-file tls.crt --from-file tls.key --from-file "ca.crt=$1.crt"
}

# Whether each pod shows a certificate that the registration's first authority has signed, and that is not the one in FILE.
is_signed_anew() {
  local address
  kubectl get validatingwebhookconfiguration ordinal-webhook -o 'jsonpath={..caBundle}' | base64 -d | openssl x509 >trusted.crt
  not cmp --silent trusted.crt "$1" || return 1
  for address in $(pods ordinal-webhook | cut -d ' ' -f 2); do
    curl --silent --show-error --cacert trusted.crt --connect-to "::$address:7443" https://ordinal-webhook.ordinal.svc/ || return 1
  done
}

reports() {
  local address
  quietly trial node1 1000
  for address in $(pods ordinal-webhook | cut -d ' ' -f 2); do curl --silent "http://$address:7444/metrics"; done >metrics.log
  grep -E 'reviews_seconds_count.*"reported".* [1-9]' metrics.log
}

check_certificates() {
  step "installing"
  chart install ordinal-webhook --set hold=1s
  serves
  step "the authority expires soon"
  k get secret ordinal-webhook-authority -o 'jsonpath={.data.ca\.crt}' | base64 -d >first.crt
  make_authority old 30
  keeps_store put_secret ordinal-webhook-authority --from-file ca.crt=old.crt --from-file ca.key=old.key
  eventually is_signed_anew first.crt
  is_signed_anew old.crt >>steps.log || fail "the authority has no successor"
  step "a new pod joins with a certificate of its successor"
  keeps_store delete_copies 1
  step "taking the certificate from a Secret"
  issue one
  keeps_checking keeps_store chart upgrade ordinal-webhook --reuse-values --set certificate.secretName=given --wait --timeout 5m
  step "that Secret gets another authority"
  issue two
  eventually is_signed_anew one.crt
  cmp trusted.crt two.crt
  serves
  step "only reporting, and only for shared nodes"
  chart upgrade ordinal-webhook --reuse-values --set reportOnly=true,checkResizes=false \
    --set-string 'sharedNodes.example\.com/shared=true' --wait --timeout 5m
  eventually says 'no node has the labels' k logs -l app=ordinal-webhook --tail 500
  quietly kubectl label node node1 example.com/shared=true
  eventually reports
  quietly trial node1 1000
}
