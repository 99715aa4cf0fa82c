# Prometheus alert rules for the replicas of a store, scraped by a job called "ordinal".
# `critical` should page somebody; `warning` can wait for working hours. `manual` is a page under docs/operate/.
groups:
  - name: ordinal
    rules:
      - alert: OrdinalReplicaDown
        expr: up{job="ordinal"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is down, so the store survives one failure less."
          manual: troubleshooting.md#a-replica-is-down-or-keeps-restarting
      - alert: OrdinalNoLeader
        expr: ordinal_leader_node == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader. If all replicas say so, nothing commits."
          manual: troubleshooting.md#nothing-commits
      - alert: OrdinalEntriesUndecided
        expr: ordinal_undecided_age_seconds > 15
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "An entry at {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for a majority."
          manual: troubleshooting.md#nothing-commits
      - alert: OrdinalEntriesUnapplied
        expr: ordinal_unapplied_age_seconds > 15
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind the store."
          manual: troubleshooting.md#a-replica-is-stalled
      - alert: OrdinalMemberSilent
        expr: ordinal_member_silence_seconds > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The leader {{ $labels.instance }} does not hear member {{ $labels.member }}."
          manual: troubleshooting.md#a-replica-is-down-or-keeps-restarting
      - alert: OrdinalReplicaKeepsRestarting
        expr: changes(process_start_time_seconds{job="ordinal"}[15m]) > 2
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in 15 minutes."
          manual: restarts.md#exit-codes
      - alert: OrdinalStoreFull
        expr: max by (job) (ordinal_store_full) == 1
        labels: {severity: critical}
        annotations:
          summary: The store is full, and refuses writes that add data.
          manual: disk.md#make-room
      - alert: OrdinalDiskNearlyFull
        expr: min without (part) (ordinal_disk_free_bytes) < 2^30
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space."
          manual: disk.md#when-another-program-fills-a-disk
      - alert: OrdinalStoreNearlyFull
        expr: max by (job) (ordinal_quota_used_bytes / (ordinal_quota_bytes > 0)) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The store uses {{ $value | humanizePercentage }} of its quota."
          manual: disk.md#make-room
      - alert: OrdinalShareNearlyFull
        expr: max by (job, kind) (ordinal_share_used_ratio) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An identity uses {{ $value | humanizePercentage }} of its share of {{ $labels.kind }}. The replicas' logs name it."
          manual: troubleshooting.md#a-share-or-a-capacity-is-nearly-full
      - alert: OrdinalShareRefuses
        expr: sum by (job, kind) (rate(ordinal_share_refusals_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "An identity keeps exceeding its share of {{ $labels.kind }}, and its requests are refused."
          manual: troubleshooting.md#a-share-or-a-capacity-is-nearly-full
      - alert: OrdinalCapacityNearlyFull
        expr: max by (job, kind) (ordinal_capacity_used_ratio) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Clients use {{ $value | humanizePercentage }} of the store's capacity for {{ $labels.kind }}."
          manual: troubleshooting.md#a-share-or-a-capacity-is-nearly-full
      - alert: OrdinalExpiryLags
        expr: min by (job) (ordinal_expiry_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Rows or leases end {{ $value | humanizeDuration }} late."
          manual: troubleshooting.md#rows-outlive-their-deadlines
      - alert: OrdinalLeaderChangesOften
        expr: max by (job) (increase(ordinal_leader_changes_total[1h])) > 3
        labels: {severity: warning}
        annotations:
          summary: The leader changed more than three times in an hour. A network, disk or processor stalls.
          manual: troubleshooting.md#the-leader-changes-often
      - alert: OrdinalMemberLags
        expr: ordinal_member_apply_lag_slots > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.member }} answers, but is {{ $value }} slots behind."
          manual: troubleshooting.md#commits-are-slow
      - alert: OrdinalOverloaded
        expr: rate(ordinal_not_logged_total{reason="overloaded"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The leader {{ $labels.instance }} is overloaded, and refuses writes."
          manual: troubleshooting.md#commits-are-slow
      - alert: OrdinalSlowDisk
        expr: rate(ordinal_log_write_seconds_sum[5m]) / rate(ordinal_log_write_seconds_count[5m]) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A log write takes {{ $value | humanizeDuration }} on {{ $labels.instance }}, which slows commits."
          manual: troubleshooting.md#commits-are-slow
      - alert: OrdinalCertificateExpires
        expr: ordinal_certificate_remaining_seconds < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate for {{ $labels.use }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          manual: tls.md#renew-and-rotate
      - alert: OrdinalNodeWaits
        expr: max by (job) (ordinal_nodes_waiting) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node asks to join. Admit it, or stop it.
          manual: tls.md#admit-a-node
      - alert: OrdinalBackupHasStalled
        expr: max by (job) (ordinal_backup_followers) > 0 and min by (job) (ordinal_backup_age_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A following backup has stopped or cannot be restored. Mend it before its hold ends, or release the hold.
          manual: backup.md
      - alert: OrdinalBackupHoldIsFilling
        expr: max by (job) (ordinal_backup_held_bytes / ordinal_backup_held_limit_bytes) > 0.25
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A backup is behind, and holds {{ $value | humanizePercentage }} of what the store will keep for it."
          manual: backup.md
      - alert: OrdinalBackupIsOld
        expr: min by (job) (ordinal_backup_age_seconds) > 25 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The last backup is {{ $value | humanizeDuration }} old."
          manual: backup.md
  # For cluster managers, scraped by a job called "ordinal-managers".
  - name: ordinal-clusters
    rules:
      - alert: OrdinalManagerDown
        expr: up{job="ordinal-managers"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster manager {{ $labels.instance }} is down."
          manual: ../containers/cluster-manager.md
      - alert: OrdinalMetricsWithheld
        expr: ordinal_manager_metrics_withheld > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The scrape of {{ $labels.instance }} has no access key, so no alert on services or instances can fire."
          manual: monitoring.md
      - alert: OrdinalServiceBelowCount
        expr: max by (cluster, service) (ordinal_service_desired_tasks - ordinal_service_running_tasks + ordinal_service_unhealthy_tasks) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Service {{ $labels.service }} of {{ $labels.cluster }} lacks {{ $value }} healthy tasks."
          manual: ../containers/diagnosis.md
      - alert: OrdinalServiceKeepsRestarting
        expr: max by (cluster, service) (increase(ordinal_service_restarts_total[15m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Service {{ $labels.service }} of {{ $labels.cluster }} keeps losing tasks."
          manual: ../containers/diagnosis.md
      - alert: OrdinalContainersKeepRestarting
        expr: sum by (cluster, service) (increase(ordinal_tasks_container_restarts_total[1h])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Containers keep restarting in {{ $labels.cluster }} {{ $labels.service }}."
          manual: ../containers/logs.md
      - alert: OrdinalDeploymentStuck
        expr: max by (cluster, service) (ordinal_service_deployment_seconds) > 1800
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Service {{ $labels.service }} of {{ $labels.cluster }} has not completed its deployment in {{ $value | humanizeDuration }}."
          manual: ../containers/diagnosis.md
      - alert: OrdinalDrainStuck
        expr: max by (cluster, container_instance) (ordinal_instance_draining_tasks) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }} is draining, and still has {{ $value }} tasks."
          manual: ../containers/diagnosis.md
      - alert: OrdinalInstanceImpaired
        expr: max by (cluster, container_instance) (ordinal_instance_impaired) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }} cannot run tasks."
          manual: ../containers/diagnosis.md#an-impaired-instance
      - alert: OrdinalNetworkPathBroken
        expr: max by (cluster, container_instance, peer, cause) (ordinal_instance_broken_path) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The path from instance {{ $labels.container_instance }} of {{ $labels.cluster }} to {{ $labels.peer }} is broken: {{ $labels.cause }}."
          manual: ../containers/network.md#when-a-path-breaks
      - alert: OrdinalInstanceWithoutNetwork
        expr: max by (cluster, container_instance) (ordinal_instance_without_network) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }} lacks the cluster's network."
          manual: ../containers/network.md
      - alert: OrdinalInstanceQuarantined
        expr: max by (cluster, container_instance) (max_over_time(ordinal_instance_quarantines[5m])) > 0
        for: 6m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }}, or one of its GPUs, is in quarantine."
          manual: ../containers/diagnosis.md#quarantine
      - alert: OrdinalSchedulerAbsent
        expr: max by (cluster, scheduler) (ordinal_queue_jobs_without_scheduler) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Jobs of {{ $labels.cluster }} wait for the scheduler {{ $labels.scheduler }}, which does not run."
          manual: ../develop/job-schedulers.md
      - alert: OrdinalInstanceDisconnected
        expr: max by (cluster, container_instance) (ordinal_instance_disconnected) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }} has lost its agent."
          manual: ../containers/diagnosis.md#a-lost-connection
      - alert: OrdinalUnknownTasks
        expr: max by (cluster, container_instance) (ordinal_instance_unknown_tasks) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.container_instance }} of {{ $labels.cluster }} runs tasks that the store does not know."
          manual: ../containers/diagnosis.md#unknown-tasks
  # For the join ports of the servers of "ordinal node".
  - name: ordinal-nodes
    rules:
      - alert: OrdinalAuthorityExpires
        expr: min by (job) (ordinal_node_authority_remaining_seconds) < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The cluster's authority expires in {{ $value | humanizeDuration }}."
          manual: keys.md
      - alert: OrdinalProfileExpires
        expr: min by (job) (ordinal_node_profile_remaining_seconds) < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "A profile expires in {{ $value | humanizeDuration }}. 'ordinal node profile list' names it."
          manual: machines.md#profiles-for-people-and-pipelines
      - alert: OrdinalRotationIsUnfinished
        expr: max by (job) (ordinal_node_rotating) > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "A rotation has not ended, so the old keys still work."
          manual: keys.md
      - alert: OrdinalClusterBackupIsBehind
        expr: min by (job) (ordinal_node_backup_age_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The servers' backup makes no progress. 'ordinal node status' says why."
          manual: backup.md#when-a-clusters-backup-fails
  # For the copies of the webhook for Kubernetes, scraped by a job called "ordinal-webhook".
  - name: ordinal-webhook
    rules:
      - alert: OrdinalWebhookIsDown
        expr: max by (job) (ordinal_webhook_ready or 0 * up{job="ordinal-webhook"}) == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No copy of the webhook is ready, so pods are bound unchecked or not at all."
          manual: kubernetes.md#failures
      - alert: OrdinalWebhookCopyIsNotReady
        expr: ordinal_webhook_ready == 0 or up{job="ordinal-webhook"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} admits no pods. Its /ready says why."
          manual: kubernetes.md#failures
      - alert: OrdinalWebhookChecksNoNode
        expr: max by (job) (ordinal_webhook_shared_nodes and ordinal_webhook_ready == 1) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The webhook's selector matches no node, so it checks no pod."
          manual: kubernetes.md#limit-what-it-checks
      - alert: OrdinalWebhookReviewsFail
        expr: sum by (job) (rate(ordinal_webhook_reviews_seconds_count{result="failed"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The webhook cannot decide some requests. Its log says why."
          manual: kubernetes.md#failures
      - alert: OrdinalWebhookCertificateExpires
        expr: ordinal_webhook_certificate_remaining_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          manual: kubernetes.md#failures
