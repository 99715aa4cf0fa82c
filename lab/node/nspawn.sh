# shellcheck shell=bash
# Machines with systemd, for year.sh and hosts.sh. Machine N has the address 10.0.0.N on a bridge that leads nowhere else, and an overlay on $image
# as its disk. All share /srv.
declare -A container=()
folder=/var/lib/ordinal-node clients=()
packages=$(realpath -m "$(dirname "$0")/../../packaging/release/target")
contents=systemd-sysv,systemd-resolved,dbus,adduser,docker.io,docker-cli,iproute2,nftables,ufw,busybox-static,procps
image=$(realpath -m "${TMPDIR:-/tmp}")/ordinal-tools/trixie-$(cksum <<<$contents | cut -d ' ' -f 1)

# isolate ARGUMENT...: runs the caller again with network and mount namespaces of its own. There it goes on in an empty folder.
isolate() {
  if [ -z "${NSPAWN_ISOLATED:-}" ]; then
    mkdir -p "$(dirname "$image")"
    { flock 9; [ -d "$image" ] || make_image; } 9>"$image.lock"
    NSPAWN_ISOLATED=1 exec unshare --net --mount bash "$0" "$@"
  fi
  cd "$(mktemp -d)" || exit
  trap finish EXIT
  trap 'exit 1' INT TERM
  hide_cgroup_v1
}

# It uses the Debian mirror of this machine.
make_image() {
  local mirror
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
  rm -rf --one-file-system "$image.new"
  mkdir "$image.new"
  unshare --mount debootstrap --variant=minbase --include=$contents trixie "$image.new" ${mirror:+"$mirror"} >"$image.log" 2>&1 ||
    { tail "$image.log"; exit 1; }
  mv "$image.new" "$image"
}

# The machines get cgroup v2, with the controllers that it has here.
hide_cgroup_v1() {
  mkdir unified
  mount --bind "$(findmnt -nfo TARGET -t cgroup2)" unified
  umount --recursive /sys/fs/cgroup
  mount --move unified /sys/fs/cgroup
}

# copy_package FILE: copies the newest Debian package of the build.
copy_package() { cp "$(ls -t "$packages"/ordinal_*.deb | sed -n 1p)" "$1"; }

make_network() {
  mkdir -p srv /run/netns
  mount -t tmpfs none /run/netns
  ip link set lo up
  ip link add lan up type bridge
  ip address add 10.0.0.100/24 dev lan
}

# build N
build() {
  mkdir -p "m$1"/{root,changes,scratch,docker}
  mount -t overlay none -o "lowerdir=$image,upperdir=m$1/changes,workdir=m$1/scratch" "m$1/root"
  echo "m$1" >"m$1/root/etc/hostname"
  printf '%032x\n' "$1" >"m$1/root/etc/machine-id"
  [ -L "m$1/root/etc/resolv.conf" ] || truncate -s 0 "m$1/root/etc/resolv.conf"
  # The machines share a few cores, so they train no caches.
  systemctl --quiet --root "m$1/root" mask timers.target ordinal-learn.service
  systemctl --quiet --root "m$1/root" disable docker.socket docker.service containerd.service
}

# skip_optimising N: its programs run without the JVM's optimising compiler, which would cost more than it saves.
skip_optimising() { echo ORDINAL_BRIEF=1 >>"m$1/root/etc/ordinal/environment"; }

# cgroup N: the control group of this machine, below the caller's.
cgroup() { echo "/sys/fs/cgroup$(sed -n 's|^0::||p' /proc/$$/cgroup)/lab-$$-$1"; }

# switch_on N
switch_on() {
  [ -d "m$1" ] || build "$1"
  ip netns add "m$1"
  ip link add "cable$1" up master lan type veth peer name eth0 address "02:00:00:00:00:0$1" netns "m$1"
  printf 'link set lo up\nlink set eth0 up\naddress add 10.0.0.%d/24 dev eth0\n' "$1" | ip -n "m$1" -batch -
  (
    mkdir -p "$(cgroup "$1")"
    echo $BASHPID >"$(cgroup "$1")/cgroup.procs"
    export SYSTEMD_NSPAWN_API_VFS_WRITABLE=network
    # The console must be read: systemd blocks when it is full, as in a long shutdown.
    exec systemd-nspawn --boot --directory "m$1/root" --machine "lab-$$-$1" --register no --keep-unit --console read-only \
      --network-namespace-path "/run/netns/m$1" --resolv-conf off --capability CAP_NET_ADMIN,CAP_BPF --system-call-filter 'bpf @keyring' \
      --bind "$PWD/srv:/srv" --bind "$PWD/m$1/docker:/var/lib/docker"
  ) >>"m$1/nspawn.log" 2>&1 &
  container[$1]=$!
  await at "$1" systemctl is-active basic.target
}

first_process() { pgrep --parent "${container[$1]}" --exact systemd; }

# switch_off N...: the cables go first, so that no machine sees a connection close. The host's page cache survives.
switch_off() {
  local n
  for n; do ip link delete "cable$n"; done
  for n; do kill -KILL "$(first_process "$n")" || kill "${container[$n]}" || true; done
  clear_away "$@"
}

# shut_down N: in order, as for a reboot.
shut_down() {
  kill -RTMIN+4 "$(first_process "$1")"
  timeout 300 tail --pid "${container[$1]}" --sleep-interval 0.2 --follow /dev/null
  ip link delete "cable$1"
  clear_away "$1"
}

clear_away() {
  local n
  for n; do
    wait "${container[$n]}" || true
    unset "container[$n]"
    ip netns delete "m$n"
    find "$(cgroup "$n")" -type d -delete || true
  done
}

# at N SCRIPT...: runs it as root of that machine.
at() {
  timeout 900 nsenter --all --target "$(first_process "$1")" env -i PATH=/usr/bin:/usr/sbin HOME=/root LANG=C.UTF-8 bash -ec "${*:2}"
}

# await COMMAND...: repeats it until it succeeds, for ten minutes at most.
await() {
  local deadline=$((SECONDS + 600))
  until "$@" >awaited.log 2>&1; do
    ((SECONDS < deadline)) || { cat awaited.log; echo "FAILED: $*"; exit 1; }
    sleep 1
  done
}

# start_docker N: also makes the image "busybox".
start_docker() {
  at "$1" 'systemctl daemon-reload; systemctl --quiet enable --now containerd docker; tar -c -C / bin/busybox | docker import - busybox'
}

# call N OPERATION JSON [PROFILE]: calls the ECS API of a server, by default as its administrator.
call() (
  . "${4:-m$1/root$folder/admin}/env" &&
    curl --silent --show-error --fail-with-body --noproxy '*' --connect-timeout 2 --max-time 10 --cacert "$AWS_CA_BUNDLE" \
      --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" --aws-sigv4 "aws:amz:$AWS_REGION:ecs" --data "$3" \
      --header "X-Amz-Target: AmazonEC2ContainerServiceV20141113.$2" --header 'Content-Type: application/x-amz-json-1.1' "https://10.0.0.$1:7500/"
)

same() { [ "$1" = "$2" ] || { echo "FAILED: expected '$2', got '$1'"; exit 1; }; }

# Ends the processes in `clients`, and the machines.
finish() {
  local code=$?
  set +e
  kill "${clients[@]}" 2>/dev/null
  switch_off "${!container[@]}"
  umount m?/root
  if ((code == 0)); then rm -rf --one-file-system "$PWD"; else echo "the disks of the machines are in $PWD/m*/changes"; fi
}
