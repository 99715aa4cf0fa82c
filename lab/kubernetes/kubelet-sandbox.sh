# shellcheck shell=bash
# Keeps the kubelets of kubelets.sh away from the machine's control groups and kernel settings.

# Prints each hierarchy of version 1, and this process's group in it.
hierarchies() {
  awk -F: '$2 != "" { print $2, $3 }' /proc/self/cgroup
}

# group_folders NAME: prints the folder of a group below this process's own, for each hierarchy.
group_folders() {
  local kind path
  hierarchies | while read -r kind path; do echo "/sys/fs/cgroup/${kind#name=}${path%/}/$1"; done
}

make_groups() {
  local folder file
  for folder in $(group_folders "$1"); do
    mkdir "$folder"
    # A new cpuset is empty, and takes no process.
    for file in cpuset.cpus cpuset.mems; do
      if [[ -e $folder/$file ]]; then cat "$folder/../$file" >"$folder/$file"; fi
    done
  done
}

# weigh_as_threads NAME COUNT: a group competes for the processors like a single thread, however many it has.
weigh_as_threads() {
  local folder
  for folder in $(group_folders "$1"); do
    if [[ -e $folder/cpu.shares ]]; then echo $((1024 * $2)) >"$folder/cpu.shares"; fi
  done
}

join_groups() {
  local folder
  for folder in $(group_folders "$1"); do echo 0 >"$folder/cgroup.procs"; done
}

# A group stays busy until its killed processes have ended.
remove_groups() {
  local folder tries=100
  for folder in $(group_folders "$1"); do
    while [[ -d $folder ]] && ! find "$folder" -depth -type d -delete 2>/dev/null; do
      if ((--tries < 0)); then
        echo "cannot remove the control group $folder" >&2
        break
      fi
      sleep 0.2
    done
  done
}

# Runs in new namespaces. The kubelet writes kernel settings that have no namespace, so it gets copies, and the rest is read-only.
shield_machine() {
  local kind folder setting
  umount -l /sys
  mount -t sysfs -o ro sysfs /sys
  for folder in /sys/fs/cgroup /run /var/log; do mount -t tmpfs tmpfs "$folder"; done
  for kind in $(hierarchies | cut -d ' ' -f 1); do
    mkdir "/sys/fs/cgroup/${kind#name=}"
    mount -t cgroup -o "${kind/#name=/none,name=}" cgroup "/sys/fs/cgroup/${kind#name=}"
  done
  for folder in /proc/sys/{vm,kernel,fs}; do mount --bind -o ro "$folder" "$folder"; done
  for setting in /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}}; do
    cat "$setting" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "$setting"
  done
  mount --bind /dev/null /dev/kmsg
}
