# shellcheck shell=bash
# The steps that the cases of charts.sh share.
ordinal=${ORDINAL:-$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/ordinal}
# An archive has its own copy of the charts.
release=$(dirname "$ordinal")/release
[[ -d $release ]] || release=$(dirname "$ordinal")/packaging/release
image=localhost/ordinal:test

k() { kubectl --namespace ordinal "$@"; }
quietly() { "$@" >>"$CLUSTER/steps.log"; }
not() { ! "$@"; }
step() { printf '%4d s  %s\n' "$SECONDS" "$*"; }

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

describe() {
  local pod
  kubectl get pods --all-namespaces -o wide | tail -n 20
  k get events --field-selector type=Warning | tail -n 10
  for pod in $(k get pods -o name); do k logs "$pod" --all-containers --prefix --tail 15 || true; done
} 2>&1

# eventually COMMAND...: repeats it until it succeeds. Only a failing run waits for the whole time.
eventually() {
  local deadline=$((SECONDS + 300))
  until "$@" >"$CLUSTER/last.log" 2>&1; do
    ((SECONDS < deadline)) || fail "$*: $(tail -n 3 "$CLUSTER/last.log")"
    sleep 1
  done
}

# says PATTERN COMMAND...: whether its output matches, whatever its exit code is.
says() {
  local output
  output=$("${@:2}" 2>&1) || true
  echo "$output" >>"$CLUSTER/steps.log"
  [[ $output =~ $1 ]] || { echo "$output" && false; }
}

make_namespace() {
  quietly kubectl create namespace ordinal
  quietly kubectl label namespace ordinal pod-security.kubernetes.io/enforce=restricted
}

# chart install|upgrade NAME OPTION...: the release has the name of its chart.
chart() {
  quietly helm "$1" "$2" "$release/charts/$2" --namespace ordinal --set "image=$image" "${@:3}"
}

# pods APP: prints the name and address of each of its pods that is not being deleted.
pods() {
  k get pods -l "app=$1" -o json | jq -r '.items[] | select(.metadata.deletionTimestamp | not) | "\(.metadata.name) \(.status.podIP)"'
}

# are_ready APP COUNT: asks the pods too, because their status in Kubernetes lags.
are_ready() {
  local pod address port=7201 all
  if [[ $1 == ordinal-webhook ]]; then port=7444; fi
  all=$(pods "$1")
  (($(wc -l <<<"$all") == $2)) || return 1
  while read -r pod address; do
    curl --silent --fail-with-body --max-time 5 "http://$address:$port/ready" || return 1
    k wait --for=condition=Ready --timeout=0 "pod/$pod" || return 1
  done <<<"$all"
}

# place NAME NODE CPUS [OPTION...]: creates a pod on that node.
place() {
  kubectl run "$1" --image localhost/busybox:1 "${@:4}" --override-type strategic --overrides \
    "{\"spec\": {\"nodeName\": \"$2\", \"containers\": [{\"name\": \"$1\", \"resources\": {\"requests\": {\"cpu\": \"$3\"}}}]}}"
}

# trial NODE CPUS
trial() { place trial "$1" "$2" --dry-run=server; }

denies() { says 'denied the request.*insufficient cpu' trial node1 1000; }

# A new pod of an ordinary namespace must run.
pod_runs() {
  local name=web-$RANDOM
  quietly kubectl run "$name" --image localhost/busybox:1
  eventually kubectl wait --for=condition=Ready --timeout=0 "pod/$name"
  quietly kubectl delete pod "$name" --wait=false
}
