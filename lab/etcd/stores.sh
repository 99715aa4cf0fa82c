# Starts a store of etcd or of Ordinal on loopback, and sets $endpoints. Sourced after processes.sh.
# It has $MEMBERS members, and uses every second port from PORT+2 to PORT+18. $ORDINAL names another launcher.
ordinal=${ORDINAL:-$lab/../ordinal}
MEMBERS=${MEMBERS:-3}
[[ $MEMBERS == [13] ]] || refuse "MEMBERS must be 1 or 3, not '$MEMBERS'"
endpoints='' scheme=http store_name=store
# For Ordinal's replicas. They get etcd's default election timeout, since their clients compete for the same cores.
profile=small memory=512m server_options=(--election-ticks-min 100 --election-ticks-max 200)

# port KIND NODE: of etcd's API (0), for peers (1), or for Ordinal's clients (2)
port() {
  echo $((PORT + 6 * $1 + 2 * $2))
}

require_ports() {
  local kind node
  for kind in 0 1 2; do
    for node in $(seq "$MEMBERS"); do require_free "$(port $kind "$node")"; done
  done
}

# start_members COMMAND: runs it for each member, and waits for a leader.
start_members() {
  local node
  start_member=$1 endpoints=''
  for node in $(seq "$MEMBERS"); do
    "$start_member" "$node"
    endpoints+="${endpoints:+,}$scheme://127.0.0.1:$(port 0 "$node")"
  done
  leader >/dev/null
}

stop_members() {
  local node
  for node in $(seq "$MEMBERS"); do stop "$store_name-$node"; done
}

leader() {
  python3 -B "$lab/etcd/leader.py" "$endpoints"
}

# Kills the leader with SIGKILL, and starts it again.
kill_leader() {
  local node
  node=$(leader)
  stop "$store_name-$node"
  echo "       killed the leader, node $node"
  "$start_member" "$node"
}

start_etcd_member() {
  local node members='' client peer
  for node in $(seq "$MEMBERS"); do members+="${members:+,}node-$node=http://127.0.0.1:$(port 1 "$node")"; done
  client=http://127.0.0.1:$(port 0 "$1") peer=http://127.0.0.1:$(port 1 "$1")
  start "$store_name-$1" "$ETCD_BIN/etcd" --name="node-$1" --data-dir="$work/etcd-$1" --initial-cluster="$members" \
    --listen-client-urls="$client" --advertise-client-urls="$client" \
    --listen-peer-urls="$peer" --initial-advertise-peer-urls="$peer"
}

start_etcd() {
  [[ -x ${ETCD_BIN:-}/etcd ]] || refuse "ETCD_BIN must name a folder with etcd"
  require_ports
  start_members start_etcd_member
}

ordinal_members() {
  local node members=''
  for node in $(seq "$MEMBERS"); do
    members+="${members:+,}$node=127.0.0.1:$(port 1 "$node")/127.0.0.1:$(port 2 "$node")"
  done
  echo "$members"
}

# Makes the replicas refuse plaintext, and gives the API server a certificate.
use_tls() {
  "$ordinal" cert 127.0.0.1 --client apiserver --client admin --dir "$work/certs" >"$work/cert.log"
  server_options+=(--tls-cert "$work/certs/127.0.0.1.pem" --require-tls)
  scheme=https
  export ETCD_CACERT=$work/certs/ca.pem ETCD_CERT=$work/certs/apiserver.pem ETCD_KEY=$work/certs/apiserver.pem
}

# For Ordinal's own clients.
ordinal_addresses() {
  local node addresses=''
  for node in $(seq "$MEMBERS"); do addresses+="${addresses:+,}127.0.0.1:$(port 2 "$node")"; done
  echo "$addresses"
}

# Starts Ordinal with TLS and access control, and with the manual's grant for the API server.
start_secured_ordinal() {
  use_tls
  ETCD_CERT=$work/certs/admin.pem ETCD_KEY=$work/certs/admin.pem start_ordinal --administrator admin
  ORDINAL_ADDRESSES=$(ordinal_addresses) "$ordinal" access grant kubernetes --write etcd/ --subscribe etcd/ --to apiserver \
    --tls-cert "$work/certs/admin.pem" --timeout 60 >"$work/access.log"
}

# Prints the peak of each replica's resident memory, and fails if a replica ran short of memory.
check_memory() {
  local node
  for node in $(seq "$MEMBERS"); do
    awk -v node="$node" '/^VmHWM/ { printf "       node %d took at most %d MiB\n", node, $2 / 1024 }' "/proc/${running[store-$node]}/status"
  done
  ! grep -E 'OutOfMemoryError|used the most memory' "$work"/store-*.log
}

start_replica() {
  start "$store_name-$1" "$ordinal" server --dir "$work/ordinal/node-$1" --node "$1" --memory "${MEMORY:-$memory}" \
    --listen-metrics off --listen-etcd "127.0.0.1:$(port 0 "$1")" "${server_options[@]}"
}

# start_ordinal [FORMAT OPTION...]
start_ordinal() {
  require_ports
  local node cluster
  cluster=${cluster_id:-$(python3 -c 'import uuid; print(uuid.uuid4())')}
  for node in $(seq "$MEMBERS"); do
    "$ordinal" format --dir "$work/ordinal/node-$node" --node "$node" --profile "$profile" --cluster "$cluster" \
      --members "$(ordinal_members)" "$@" >>"$work/format.log"
  done
  start_members start_replica
}

# Replaces the running etcd by Ordinal with its keys, at the same endpoints. Leases may expire meanwhile.
move_to_ordinal() {
  "$ordinal" etcd import "${endpoints%%,*}" --data "$work/ordinal" --profile "$profile" --members "$(ordinal_members)" \
    --allow-changes >"$work/import.log"
  echo "       $(head -n 1 "$work/import.log")"
  stop_members
  start_members start_replica
}
