# Starts and stops copies of the webhook, and the store of their pools. Sourced after control-plane.sh.
# That store has the ports of stores.sh plus 20. Copy N listens on PORT+4N-1, and serves its metrics on PORT+4N+1.
pools_members=3 pools_endpoints='' pools_tls='' webhook_options=()

# on_pools COMMAND...: runs a function of stores.sh on this store, and not on that of Kubernetes.
on_pools() {
  local PORT=$((PORT + 20)) work=$work/pools store_name=pools MEMBERS=$pools_members start_member=start_replica endpoints=$pools_endpoints
  local profile=small memory=512m scheme=http server_options=("${server_options[@]}")
  # These replicas share the cores with Kubernetes for a minute or two, in which the optimising compiler does not pay.
  local -x ORDINAL_BRIEF=1
  if [[ $pools_tls ]]; then
    local -x ETCD_CACERT=$work/certs/ca.pem ETCD_CERT=$work/certs/admin.pem ETCD_KEY=$work/certs/admin.pem
    scheme=https
    server_options+=(--tls-cert "$work/certs/127.0.0.1.pem" --require-tls)
  fi
  mkdir -p "$work"
  "$@"
  pools_endpoints=$endpoints
}

# Makes the certificates. With --tls, the store requires them, and the webhook has only the rights that the manual grants.
prepare_webhook() {
  "$ordinal" cert 127.0.0.1 --client webhook --client admin --dir "$work/pools/certs" >"$work/cert.log"
  ORDINAL_ADDRESSES=$(on_pools ordinal_addresses)
  export ORDINAL=$ordinal POOLS_OPTIONS="--addresses=$ORDINAL_ADDRESSES --timeout=120"
  webhook_options+=(--addresses "$ORDINAL_ADDRESSES")
  if [[ ${1:-} == --tls ]]; then
    pools_tls=1
    POOLS_OPTIONS+=" --tls-cert=$work/pools/certs/admin.pem"
    webhook_options+=(--tls-cert "$work/pools/certs/webhook.pem")
  fi
}

start_pools() {
  on_pools start_ordinal ${pools_tls:+--administrator admin}
  if [[ $pools_tls ]]; then
    # shellcheck disable=SC2086
    "$ordinal" access grant webhook --write kubernetes/ --subscribe kubernetes/ --to webhook $POOLS_OPTIONS >>"$work/access.log"
  fi
}

# start_copy N [OPTION...]: after `kube install`.
start_copy() {
  start "webhook-$1" "$ordinal" webhook --kubeconfig "$work/webhook.kubeconfig" --webhook-cert "$work/pools/certs/127.0.0.1.pem" \
    --listen "127.0.0.1:$((PORT + 4 * $1 - 1))" --listen-metrics "127.0.0.1:$((PORT + 4 * $1 + 1))" "${webhook_options[@]}" "${@:2}"
}
