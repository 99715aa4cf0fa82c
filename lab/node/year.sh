#!/usr/bin/env bash
# year.sh [OLD.deb]: takes three servers and a Docker worker under systemd through new keys, a power cut, a recovery and a restore.
# With the package of an earlier release, it begins with an upgrade from that. One client asks a service all the time, and one writes.
# It prints their longest gaps in each step, and fails if an acknowledged write is lost that must not be.
# It needs root, the packages of `mvn package -Ppackages`, debootstrap, systemd-nspawn, curl and jq.
set -euo pipefail
[[ $# = 0 || ($# = 1 && -f $1) ]] || { sed -n '2,5s/^# //p' "$0"; exit 2; }
old=${1:+$(realpath "$1")}
small='--replica memory=512m --timeout 10m'
. "$(dirname "$0")/nspawn.sh"
isolate "$@"

# Registers a task definition every second. Each attempt has a name of its own.
keep_writing() {
  local n count=0
  while sleep 1; do
    for n in $(<servers); do
      count=$((count + 1))
      call "$n" RegisterTaskDefinition '{"family": "write-'$count'", "containerDefinitions": [{"name": "a", "image": "a", "memory": 8}]}' || continue
      echo "$EPOCHREALTIME write-$count" >>written
      break
    done
  done
}

# Like a load balancer, it follows the SRV records, and keeps the last ones while no server answers.
keep_resolving() {
  local n answer
  while sleep 2; do
    for n in $(<servers); do
      answer=$("$image/bin/busybox" nslookup -type=srv -port=7553 -timeout=1 -retry=1 _http._tcp.web.default.ordinal.internal "10.0.0.$n") ||
        [[ $answer = *NXDOMAIN* ]] || continue
      awk '$2 == "service" { print $6 }' <<<"$answer" >ports.new && mv ports.new ports
      break
    done
  done
}

keep_asking() {
  local port
  while sleep 0.25; do
    for port in $(<ports); do
      [ "$(curl --silent --noproxy '*' --max-time 2 "http://10.0.0.4:$port/word")" = sesame ] || continue
      echo "$EPOCHREALTIME" >>answered
      break
    done
  done
}

has_since() { awk -v since="$2" '$1 > since { found = 1 } END { exit !found }' "$1"; }
longest_gap() { awk -v last="$2" '$1 > last { if ($1 - last > gap) gap = $1 - last; last = $1 } END { printf "%.1f s", gap }' "$1"; }
containers() { at 4 docker ps --quiet | sort; }
is_ready() { at "$1" "test -e $folder/run/programs.ready -a ! -e $folder/run/programs.problem; ordinal node status"; }
has_stopped_itself() { at "$1" "cat $folder/removed; ! systemctl is-active ordinal-node"; }
runs() { call "$main" DescribeServices '{"services": ["web"]}' | jq -e ".services[0].runningCount == $1" && [ "$(containers | wc -l)" = "$1" ]; }
scale() { await call "$main" UpdateService '{"service": "web", "desiredCount": '"$1"'}' && await runs "$1"; }
refuses() { ! "$@" >/dev/null 2>&1 || { echo "FAILED: this was not refused: $*"; exit 1; }; }
token() { at "$main" ordinal node token create --quiet "$@"; }
backup_end() { date +%s.%N --date "$(jq -r .reached "m$main/root$folder/backup.json")"; }
has_backup_since() { has_since <(backup_end) "$1"; }

# Prints the acknowledged writes that the store lacks, and that no earlier step has lost.
lost_writes() {
  cp written expected
  at "$main" ". $folder/admin/env; ordinal scan --prefix ecs/ --json" | grep -o 'write-[0-9]*' | cat - excused >kept
  awk 'NR == FNR { kept[$NF]; next } !($2 in kept)' kept expected
}

# step FUNCTION: it may lose the writes that were acknowledged between the times at_risk_from and at_risk_until, which it sets.
step() {
  local began=$EPOCHREALTIME at_risk_from=0 at_risk_until=0
  echo "== $1, after $SECONDS s"
  "$1"
  await has_since written "$EPOCHREALTIME"
  await has_since answered "$EPOCHREALTIME"
  lost_writes >lost
  same "$(awk -v from="$at_risk_from" -v until="$at_risk_until" '$1 <= from || $1 > until' lost)" ''
  cat lost >>excused
  printf '%-18s service %8s   writes %8s   lost %d of %d\n' "$1" "$(longest_gap answered "$began")" "$(longest_gap written "$began")" \
    "$(wc -l <lost)" "$(wc -l <expected)" | tee -a results
}

# provide N PACKAGE
provide() {
  switch_on "$1"
  at "$1" "dpkg --force-unsafe-io --install /srv/$2.deb >/dev/null"
  skip_optimising "$1"
}

set_up() {
  local n client
  make_network
  copy_package srv/new.deb
  cp "${old:-srv/new.deb}" srv/old.deb
  for n in 1 2 3 4; do provide $n old; done
  start_docker 4
  main=1
  at 1 "ordinal node init --address 10.0.0.1 $small >/dev/null"
  for n in 2 3; do at $n "ordinal node join 10.0.0.1 --server --token $(token --role server) $small"; done
  at 4 "ordinal node join 10.0.0.1 --token $(token) -- --docker --image-pull never"
  at 1 ". $folder/admin/env; echo sesame | ordinal cluster secret put word"
  await call 1 RegisterTaskDefinition '{"family": "web", "containerDefinitions": [{"name": "web", "image": "busybox", "memory": 32, "stopTimeout": 2,
    "command": ["busybox", "sh", "-c", "echo $WORD >word; exec busybox httpd -f"], "secrets": [{"name": "WORD", "valueFrom": "word"}],
    "portMappings": [{"name": "http", "containerPort": 80}]}]}'
  await call 1 CreateService '{"serviceName": "web", "taskDefinition": "web", "desiredCount": 2, "clientToken": "web", "serviceRegistries": [{"registryArn": "web"}]}'
  echo 1 2 3 >servers
  touch ports written answered excused
  for client in keep_writing keep_resolving keep_asking; do
    $client >/dev/null 2>&1 &
    clients+=($!)
  done
  await runs 2
  await has_since answered 0
}

# The worker goes in the middle, so that each version of it meets each version of the servers.
upgrade() {
  local n
  at 3 dpkg --install /srv/new.deb
  scale 3
  refuses at 3 ordinal node rotate --timeout 1s
  for n in 4 2 1; do at $n dpkg --install /srv/new.deb; done
  at 1 ordinal node list
}

back_up() {
  echo 'a passphrase for one year' >srv/passphrase
  at 2 install -d -o ordinal-node /srv/backup
  at 2 ordinal node backup set /srv/backup --passphrase-file /srv/passphrase
}

replace_keys() {
  local before file
  before=$(containers)
  cp -a "m1/root$folder/keys" old-keys
  cp -a "m1/root$folder/admin" old-admin
  at 1 ordinal node profile revoke admin-m1
  await call 1 ListClusters {}
  refuses call 1 ListClusters {} old-admin
  at 2 ordinal node rotate
  for file in ca.pem ca.key cluster.key secret.key agent.key; do refuses cmp "old-keys/$file" "m1/root$folder/keys/$file"; done
  await is_ready 4
  same "$(containers)" "$before"
  scale 4
}

cut_power() {
  local n
  switch_off 1 2 3 4
  for n in 4 3 2 1; do switch_on $n; done
  for n in 1 2 3 4; do await is_ready $n; done
  await runs 4
  await has_backup_since "$EPOCHREALTIME"
}

# The survivor is not the server that runs the backup.
lose_two_servers() {
  local n before lost=(1 2)
  before=$(containers) main=3
  if [ "$(jq -r .server "m3/root$folder/backup.json")" = m3 ]; then main=1 lost=(2 3); fi
  # The survivor may lag a little behind the other two.
  at_risk_from=$((EPOCHSECONDS - 5))
  switch_off "${lost[@]}"
  at_risk_until=$((EPOCHSECONDS + 1))
  at $main ordinal node recover --accept-loss
  for n in "${lost[@]}"; do switch_on "$n"; done
  for n in "${lost[@]}"; do await has_stopped_itself "$n"; done
  await is_ready 4
  same "$(containers)" "$before"
  await has_backup_since "$EPOCHREALTIME"
}

restore() {
  local before former=$main
  before=$(containers)
  provide 5 new
  at_risk_from=$(backup_end)
  switch_off 1 2 3
  at_risk_until=$((EPOCHSECONDS + 1)) main=5
  echo 5 >servers
  at 5 "ordinal node init --address 10.0.0.5 --restore /srv/backup --passphrase-file /srv/passphrase $small"
  at 5 chown -R ordinal-node: /srv/backup
  at 4 ordinal node reconnect 10.0.0.5
  await is_ready 4
  await runs 4
  same "$(containers)" "$before"
  same "$(at 5 ps -C java -o user:20= | sort -u)" ordinal-node
  scale 5
  switch_on "$former"
  await has_stopped_itself "$former"
  at "$former" "ordinal node leave --erase-only; ordinal node join 10.0.0.5 --server --token $(token --role server --uses 1) $small"
  await has_backup_since "$EPOCHREALTIME"
  at 5 'ordinal node list; ordinal node status'
}

set_up
for each in ${old:+upgrade} back_up replace_keys cut_power lose_two_servers restore; do step $each; done
echo "== the longest gaps, after $SECONDS s"
cat results
