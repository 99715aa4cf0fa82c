#!/usr/bin/env bash
# hosts.sh [--long]: installs the Debian package on machines with systemd, cgroup v2, systemd-resolved and ufw, as the production guide
# says. Then it reboots a worker under load. No request may fail, and every job must do its whole work once.
# It needs root, the packages of `mvn package -Ppackages`, debootstrap, systemd-nspawn, dnsmasq, curl and jq.
# shellcheck disable=SC2016
set -euo pipefail
case "$*" in '' | --long) ;; *) sed -n '2,4s/^# //p' "$0"; exit 2 ;; esac
. "$(dirname "$0")/nspawn.sh"
isolate "$@"

# provide N PORT...: a machine whose firewall has these ports open.
provide() {
  local root=m$1/root
  build "$1"
  printf '[Resolve]\nDNS=10.0.0.100\nFallbackDNS=\nDomains=site.test\nLLMNR=no\nMulticastDNS=no\n' >"$root/etc/systemd/resolved.conf"
  ln -sf ../run/systemd/resolve/stub-resolv.conf "$root/etc/resolv.conf"
  switch_on "$1"
  at "$1" "dpkg --force-unsafe-io --install /srv/ordinal.deb; for port in ${*:2}; do ufw allow \$port; done; ufw --force enable" >install.log 2>&1 ||
    { cat install.log; exit 1; }
  skip_optimising "$1"
  start_docker "$1" >/dev/null
}

ecs() { call 1 "$1" "$(jq -nc --arg script "${3:-}" "$2")"; }
change() { await ecs "$@"; }
admin() { at 1 ". $folder/admin/env; ordinal $*"; }
on() { echo 'placementConstraints: [{type: "memberOf", expression: "attribute:machine == m'"$1"'"}]'; }

# define FAMILY SCRIPT FIELDS_OF_THE_CONTAINER FIELDS_OF_THE_TASK: it runs in /srv.
define() {
  change RegisterTaskDefinition '{family: "'"$1"'", volumes: [{name: "srv", host: {sourcePath: "/srv"}}], containerDefinitions: [{name: "main",
    image: "busybox", memory: 32, command: ["busybox", "sh", "-c", $script], workingDirectory: "/srv",
    mountPoints: [{sourceVolume: "srv", containerPath: "/srv"}], '"$3"'}], '"$4"'}' "$2"
}

# serve FAMILY COUNT ALIASES
serve() {
  change CreateService '{serviceName: "'"$1"'", taskDefinition: "'"$1"'", clientToken: "'"$1"'", desiredCount: '"$2"',
    placementConstraints: [{type: "distinctInstance"}],
    networkConfiguration: {awsvpcConfiguration: {subnets: ["any"]}}, serviceConnectConfiguration: {enabled: true, namespace: "site", services: ['"$3"']}}'
}

# asking NAME...: the script of a client.
asking() {
  echo 'trap exit TERM; while sleep 0.1; do for name in '"$*"'; do
    timeout 5 wget -qO- http://$name >>answers 2>>failures || echo "$(date) $name" >>failures; done; done'
}

containers() { at "$1" docker ps --quiet --filter "name=ecs-$2-.*-main-"; }
inside() { at "$1" docker exec "$(containers "$1" "$2")" busybox "${@:3}"; }
worker_answers() { tail -n 20 srv/answers | grep -Fx "$(inside 2 web hostname)"; }
count() { grep -cx "$1" srv/jobs || true; }
has_count() { [ "$(count "$1")" = "$2" ]; }
worker() { ecs ListContainerInstances '{filter: "attribute:machine == m2"}' | jq -c .containerInstanceArns; }
worker_has() { ecs DescribeContainerInstances "{containerInstances: $(worker)}" | jq -e ".containerInstances[0] | $1"; }
set_worker() { change UpdateContainerInstancesState "{containerInstances: $(worker), status: \"$1\"}"; }
live_restore() { at 2 "echo '{\"live-restore\": $1}' >/etc/docker/daemon.json; systemctl reload docker"; }
defects() { at 2 ordinal node status | grep '^host:' | grep -v ' controller is missing' || true; }

set_up() {
  local agent='-- --docker --image-pull never --attribute'
  make_network
  dnsmasq --conf-file=/dev/null --keep-in-foreground --pid-file --no-resolv --no-hosts --bind-interfaces --listen-address 10.0.0.100 --local=/#/ \
    --host-record=files.site.test,files.corp.local,nas,m2,10.0.0.100 &
  clients+=($!)
  copy_package srv/ordinal.deb
  touch srv/{answers,failures,jobs}
  provide 1 7500/tcp 7501/tcp 7789/udp
  provide 2 7789/udp
  at 1 "ordinal node init --address 10.0.0.1 --replica memory=512m --agent $agent machine=m1" >init.log
  at 2 "ordinal node join 10.0.0.1 --token $(grep -om 1 'worker\.[0-9a-f]\{8\}\.[^ ]*' init.log) $agent machine=m2"
  change UpdateCluster '{cluster: "default", serviceConnectDefaults: {namespace: "site"}}'
  define web 'mkdir /www; hostname >/www/index.html; trap exit TERM; httpd -f -h /www & wait' 'portMappings: [{name: "http", containerPort: 80}],
    healthCheck: {command: ["CMD", "busybox", "wget", "-qO-", "127.0.0.1"], interval: 5}' 'networkMode: "awsvpc"'
  define client "$(asking web web.default.ordinal.internal)" '' "networkMode: \"awsvpc\", $(on 1)"
  # A job works until its file exists. When it is signalled, it saves for a while, and exits with its number.
  define job 'name=$(cat name); trap "sleep $(cat saving); echo saved $name >>jobs; exit $ORDINAL_TASK" TERM
    echo begun $name >>jobs; until [ -e $name ]; do sleep 0.2; done; echo done $name >>jobs' 'stopTimeout: 120' "$(on 2)"
  serve web 2 '{portName: "http", clientAliases: [{dnsName: "web", port: 80}]}'
  await inside 1 web wget -qO- http://web
  serve client 1 ''
}

# begin_job NAME SECONDS_TO_SAVE
begin_job() {
  echo "$1" >srv/name
  echo "$2" >srv/saving
  await admin batch submit "$1" job --count 2
  await has_count "begun $1" 2
}

# end_job NAME STARTS
end_job() {
  touch "srv/$1"
  await admin batch wait "$1" --timeout 1m
  same "$(count "begun $1") begun, $(count "done $1") done" "$2 begun, 2 done"
}

# reboot LIVE_RESTORE SECONDS_TO_SAVE
reboot() {
  local job=reboot-$1-$2
  live_restore "$1"
  begin_job "$job" "$2"
  await worker_answers
  shut_down 2
  same "$(count "saved $job") saved" '2 saved'
  switch_on 2
  end_job "$job" 4
  await worker_answers
}

check_host() {
  local name
  same "$(defects)" ''
  for name in files files.corp.local nas m2; do
    same "$name $(inside 2 web nslookup -type=a "$name." | awk '/^Address/ { last = $2 } END { print last }')" "$name 10.0.0.100"
  done
  inside 2 web sh -c "'timeout 20 wget -qO- \$ECS_CONTAINER_METADATA_URI_V4'" | jq -e .DockerId >/dev/null
  same "$(at 2 systemctl show --value --property NeedDaemonReload docker)" no
  # Only the task that still runs has a slice and settings.
  same "$(at 2 'ls -d /sys/fs/cgroup/ordinal_tasks.slice/*.slice /run/systemd/system.control/ordinal_tasks-* | wc -l')" 2
}

restart_agent() {
  local before
  before=$(containers 2 web)
  at 2 ordinal node prepare-stop 2>&1 | grep 'drain this machine'
  at 2 ordinal node stop
  inside 2 web wget -qO- http://web
  at 2 ordinal node start
  same "$(containers 2 web)" "$before"
}

# A table of nftables overrules the agent's own rules, as firewalld does.
close_firewall() {
  at 2 "nft 'table ip site { chain in { type filter hook input priority 9; tcp dport 61679 drop; udp dport 7791 drop; }; }'"
  define broken '' 'entryPoint: ["/missing"]' "$(on 2)"
  ecs RunTask '{taskDefinition: "broken"}' >/dev/null
  await at 2 'ordinal node status | grep "do not reach the metadata endpoint"'
  await admin 'cluster why web | grep "containers find no names"'
  at 2 'nft delete table ip site; ordinal node stop; ordinal node start'
}

# The later steps take the worker down without its manager's help, so it is drained first.
reboot_drained() {
  begin_job unwatched 0
  set_worker DRAINING
  change UpdateService '{service: "web", desiredCount: 1}'
  await worker_has '.runningTasksCount == 2'
  # With no agent, the machine itself signals the job, and Docker notes its exit code.
  live_restore true
  at 2 'ordinal node stop; systemctl stop ordinal_tasks.slice'
  shut_down 2
  switch_on 2
  await worker_has '.agentConnected and .runningTasksCount == 0'
  worker_has '.status == "DRAINING"' >/dev/null
  set_worker ACTIVE
  end_job unwatched 4
}

# The job ends by itself, and nobody hears of that before the reboot.
reboot_cut_off() {
  begin_job unheard 0
  ip link set cable2 nomaster
  touch srv/unheard
  await at 2 '! ls -d /run/systemd/system.control/ordinal_tasks-*'
  shut_down 2
  switch_on 2
  end_job unheard 2
}

# Docker needs its chain only for a published port.
lose_docker_rules() {
  local task
  at 2 'iptables -t nat --flush; iptables -t nat --delete-chain DOCKER'
  define published true 'portMappings: [{containerPort: 80}]' "$(on 2)"
  task=$(ecs RunTask '{taskDefinition: "published"}' | jq -r '.tasks[0].taskArn')
  await admin "cluster why $task | grep 'not possible on this instance'"
  await at 2 'ordinal node status | grep "restart Docker"'
}

step() {
  echo "== $*, after $SECONDS s"
  "$@"
  same "$(<srv/failures)" ''
}

step set_up
if [ $# = 0 ]; then
  step reboot false 15
  step reboot true 15
  step check_host
else
  step reboot true 115
  for each in restart_agent close_firewall reboot_drained reboot_cut_off lose_docker_rules; do step $each; done
fi
echo "== all $(wc -l <srv/answers) requests were answered, in $SECONDS s"
