#!/usr/bin/env bash
# Measures how fast one scheduler binds with the webhook, as a share of its rate without it. Use a machine that does nothing else.
#
#   K8S_BIN=DIR ETCD_BIN=DIR [ROUNDS=3] webhook-speed.sh NODES.csv PODS.csv [OPTION OF kube-place.sh...]
#
# Each round runs kube-place.sh without and with the webhook, and prints both results. The last line compares the medians.
# The exit code is 1 if the share is below 80 %.
set -euo pipefail
rounds=${ROUNDS:-3}
if (($# < 2)) || [[ ! $rounds =~ ^[1-9][0-9]*$ ]]; then
  echo "usage: K8S_BIN=DIR ETCD_BIN=DIR [ROUNDS=3] webhook-speed.sh NODES.csv PODS.csv [OPTION...]" >&2
  exit 2
fi

results=()
for ((round = 0; round < rounds; round++)); do
  for option in '' --webhook; do
    results+=("$("$(dirname "${BASH_SOURCE[0]}")/kube-place.sh" "$@" ${option:+"$option"} | tail -n 1)")
    echo "${results[-1]}"
  done
done
python3 - "${results[@]}" <<'END'
import json, statistics, sys
plain, checked = (statistics.median(json.loads(each)["pods_per_second"] for each in sys.argv[first::2]) for first in (1, 2))
print(f"{checked:.0f} pods a second with the webhook, and {plain:.0f} without: {100 * checked / plain:.1f} %")
sys.exit(checked < 0.8 * plain)
END
