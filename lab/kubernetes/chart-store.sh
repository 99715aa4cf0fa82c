# shellcheck shell=bash disable=SC2154
# The cases of charts.sh for a store with volumes.

# The pods get the administrator's certificate too, so that commands can run in them.
make_certificates() {
  quietly "$ordinal" cert "ordinal$(printf ",ordinal-%d.ordinal-peers.ordinal.svc" 0 1 2)" --client admin --client webhook
  quietly k create secret generic ordinal-tls --from-file=replica.pem=certs/ordinal.pem --from-file=certs/admin.pem
}

# in_store VERB...: runs a command in a replica's pod.
in_store() {
  k exec ordinal-0 -c replica -- /ordinal/ordinal "$@" --addresses ordinal:7001 --tls-cert /certs/admin.pem
}

grant_webhook() { quietly in_store access grant webhook --write kubernetes/ --subscribe kubernetes/ --to webhook; }

all_vote() {
  are_ready ordinal 3 && (($(in_store member list | grep -cE 'voter.*[0-9]  +(ready|leads)$') == 3))
}

make_bucket() {
  says 'backups.*size' "$WEED" shell -master=10.88.0.1:9333 <<<$'s3.bucket.create -name backups\ns3.bucket.list'
}

# Listens on the control plane's machine, which only this cluster reaches.
start_s3() {
  [[ -x ${WEED:-} ]] || fail "WEED must name the program of SeaweedFS"
  mkdir s3
  echo '{"identities": [{"name": "test", "actions": ["Admin"], "credentials": [{"accessKey": "test", "secretKey": "test-secret"}]}]}' >s3.json
  printf '[default]\naws_access_key_id = test\naws_secret_access_key = test-secret\n' >credentials
  "$WEED" -logtostderr server -dir=s3 -ip=10.88.0.1 -ip.bind=10.88.0.1 -master.telemetry=false -master.peers=none \
    -master.volumeSizeLimitMB=64 -volume.max=20 -volume.minFreeSpace=0 -filer.localSocket=filer.sock \
    -s3 -s3.config=s3.json -s3.localSocket=s3.sock -s3.port.iceberg=0 >s3.log 2>&1 &
  eventually make_bucket
  openssl rand -hex 32 >backup.key
  quietly k create secret generic ordinal-backup --from-file=backup.key --from-file=credentials --from-file=admin.pem=certs/admin.pem
}

# The last line has the options for a restore.
plan_restore() {
  "$ordinal" backup restore s3://backups/first --s3-endpoint http://10.88.0.1:8333 --s3-credentials credentials --key-file backup.key \
    --to latest --dry-run
}

check_hand_over() {
  local leader
  leader=ordinal-$(($(in_store member list --json | jq .leader) - 1))
  k logs --follow "$leader" -c replica >leader.log &
  eventually test -s leader.log
  quietly kubectl drain "$(k get pod "$leader" -o 'jsonpath={.spec.nodeName}')" --timeout 5m
  wait $!
  grep -q 'has taken over the leadership' leader.log || fail "$leader has not handed over its leadership"
  quietly kubectl uncordon -l kubernetes.io/os
  eventually all_vote
}

# A wrong option needs a person. The replica must then stay down, also if its container is restarted.
check_halt() {
  chart upgrade ordinal --reuse-values --set options=--no-such-option
  eventually says 'needs a person' k logs ordinal-2 -c replica
  # The container may end before kill does, and then takes it along with SIGKILL.
  quietly k exec ordinal-2 -c replica -- kill 1 || (($? == 137))
  eventually says 'needs a person' k logs ordinal-2 -c replica --previous
  eventually says '^the replica ended with exit code 2' k logs ordinal-2 -c replica
  chart upgrade ordinal --reuse-values --set options=
  quietly k delete pod ordinal-2
  eventually all_vote
}

check_restore() {
  local options
  says leek in_store get vegetable || fail "the store has lost a key"
  quietly in_store put fruit apple
  eventually says 'wrote fruit' plan_restore
  options=$(plan_restore | tail -n 1 | xargs)
  quietly helm uninstall ordinal --namespace ordinal --wait
  quietly k delete pvc --all
  chart install ordinal "$@" --set "start=restore,cluster=${options##* },restore=${options% --cluster*}" --wait --timeout 5m
  says apple in_store get fruit || fail "the restored store lacks the key"
  chart upgrade ordinal --reuse-values --set start=join,restore=,backup.destination=s3://backups/second --wait --timeout 5m
}

check_store() {
  local values=(
    --set "tls.enabled=true,tls.certificate=replica.pem,tls.key=,tls.authority="
    --set "priorityClassName=system-cluster-critical,administrator=admin"
    --set "backup.destination=s3://backups/first,backup.endpoint=http://10.88.0.1:8333,backup.region=us-east-1,backup.options=--tls-cert /secrets/admin.pem"
  )
  make_certificates
  start_s3
  step "installing"
  chart install ordinal "${values[@]}" --set "start=new,cluster=$(</proc/sys/kernel/random/uuid)" --wait --timeout 5m
  eventually in_store put vegetable leek
  step "draining the leader's node"
  check_hand_over
  step "losing a volume"
  quietly k delete pvc data-ordinal-2 --wait=false
  quietly k delete pod ordinal-2
  eventually says 'rejoined with a new disk' k logs -l app=ordinal -c replica --tail 100
  eventually all_vote
  step "starting a replica with a wrong option"
  check_halt
  step "restoring the backup"
  check_restore "${values[@]}"
  step "installing the webhook on this store"
  grant_webhook
  quietly k create secret generic store-client --from-file={tls.crt,tls.key}=certs/webhook.pem --from-file=ca.crt=certs/ca.pem
  chart install ordinal-webhook --set hold=1s,store.addresses=ordinal:7001,store.secretName=store-client --wait --timeout 5m
  eventually denies
  says kubernetes/node/node1 in_store pools kubernetes/node/ || fail "the webhook does not use this store"
  step "moving the webhook to a store of its own"
  changes_store 3 chart upgrade ordinal-webhook --set hold=1s
  step "rolling that back"
  changes_store 2 quietly helm rollback ordinal-webhook --namespace ordinal
}

# Prints the address of each copy that says that it is ready.
ready_copies() {
  local address
  for address in $(pods ordinal-webhook | cut -d ' ' -f 2); do
    if curl --silent --fail --max-time 5 "http://$address:7444/ready" >/dev/null; then echo "$address"; fi
  done
}

# has_new_copy ADDRESSES
has_new_copy() { ready_copies | grep -vxF "$1"; }

# changes_store COPIES COMMAND...: no old copy may still be ready when the first new one is.
changes_store() {
  local old address
  old=$(ready_copies)
  "${@:2}"
  eventually has_new_copy "$old"
  for address in $old; do
    not curl --silent --fail --max-time 2 "http://$address:7444/ready" || fail "copies of two stores are ready together"
  done
  eventually are_ready ordinal-webhook "$1"
  eventually denies
}

# manifest NAME: prints it with the image of the test.
manifest() {
  sed "s|image: \"ordinal:.*|image: $image|" "$release/kubernetes/$1.yaml"
}

check_manifests() {
  make_certificates
  quietly "$ordinal" cert ordinal-webhook.ordinal.svc --dir webhook-certs
  quietly k create secret generic ordinal-webhook --from-file=store.pem=certs/webhook.pem \
    --from-file=webhook.pem=webhook-certs/ordinal-webhook.ordinal.svc.pem
  step "installing"
  quietly k apply -f <(manifest tls) -f <(manifest ordinal) -f <(manifest backup) -f <(manifest webhook)
  eventually all_vote
  grant_webhook
  # It has no destination here, so it only has to be allowed.
  eventually says pod/ k get pods -l app=ordinal-backup -o name
  eventually are_ready ordinal-webhook 2
  manifest webhook-registration | sed "s/CA_BUNDLE/$(base64 -w 0 webhook-certs/ca.pem)/; s/TOKEN/$(openssl rand -hex 16)/" |
    quietly kubectl apply -f -
  eventually denies
  pod_runs
  step "deleting the namespace"
  quietly kubectl delete namespace ordinal --wait=false
  pod_runs
}
