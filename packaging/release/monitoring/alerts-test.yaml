# Run with: promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy store with one election and one restart
    interval: 1m
    input_series:
      - {series: 'up{job="ordinal",instance="a"}', values: 1+0x30}
      - {series: 'ordinal_leader_node{job="ordinal",instance="a"}', values: 1+0x10 2+0x20}
      - {series: 'ordinal_leader_changes_total{job="ordinal",instance="a"}', values: 1+0x10 2+0x20}
      - {series: 'process_start_time_seconds{job="ordinal",instance="a"}', values: 5+0x20 1200+0x10}
      - {series: 'ordinal_undecided_age_seconds{job="ordinal",instance="a"}', values: 4+0x30}
      - {series: 'ordinal_unapplied_age_seconds{job="ordinal",instance="a"}', values: 4+0x30}
      - {series: 'ordinal_quota_used_bytes{job="ordinal",instance="a"}', values: 70+0x30}
      - {series: 'ordinal_quota_bytes{job="ordinal",instance="a"}', values: 100+0x30}
      - {series: 'ordinal_log_write_seconds_sum{job="ordinal",instance="a"}', values: 0+1x30}
      - {series: 'ordinal_log_write_seconds_count{job="ordinal",instance="a"}', values: 0+1000x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}

  - name: a store in every kind of trouble
    interval: 1m
    input_series:
      - {series: 'up{job="ordinal",instance="a"}', values: 0+0x30}
      - {series: 'ordinal_leader_node{job="ordinal",instance="b"}', values: 0+0x30}
      - {series: 'ordinal_undecided_age_seconds{job="ordinal",instance="b"}', values: 0+60x30}
      - {series: 'ordinal_unapplied_age_seconds{job="ordinal",instance="b"}', values: 0+60x30}
      - {series: 'ordinal_member_silence_seconds{job="ordinal",instance="b",member="1"}', values: 0+60x30}
      - {series: 'ordinal_member_apply_lag_slots{job="ordinal",instance="b",member="3"}', values: 0+500x30}
      - {series: 'process_start_time_seconds{job="ordinal",instance="b"}', values: 0+60x30}
      - {series: 'ordinal_store_full{job="ordinal",instance="b"}', values: 1+0x30}
      - {series: 'ordinal_disk_free_bytes{job="ordinal",instance="b",part="log"}', values: 1000+0x30}
      - {series: 'ordinal_quota_used_bytes{job="ordinal",instance="b"}', values: 90+0x30}
      - {series: 'ordinal_quota_bytes{job="ordinal",instance="b"}', values: 100+0x30}
      - {series: 'ordinal_leader_changes_total{job="ordinal",instance="b"}', values: 0+1x30}
      - {series: 'ordinal_not_logged_total{job="ordinal",instance="b",reason="overloaded"}', values: 0+9x30}
      - {series: 'ordinal_log_write_seconds_sum{job="ordinal",instance="b"}', values: 0+20x30}
      - {series: 'ordinal_log_write_seconds_count{job="ordinal",instance="b"}', values: 0+1000x30}
      - {series: 'ordinal_certificate_remaining_seconds{job="ordinal",instance="b",use="peers"}', values: 86400-60x30}
      - {series: 'ordinal_nodes_waiting{job="ordinal",instance="b"}', values: 1+0x30}
      - {series: 'ordinal_backup_age_seconds{job="ordinal",instance="b"}', values: 100000+60x30}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{severity="critical"}', value: 8}
          - {labels: '{severity="warning"}', value: 8}

  - name: limits that run out, beside a short burst and limits with capacity left
    interval: 1m
    input_series:
      - {series: 'ordinal_share_used_ratio{job="ordinal",instance="a",kind="leases"}', values: 0.9+0x20}
      - {series: 'ordinal_share_used_ratio{job="ordinal",instance="b",kind="leases"}', values: 0.9+0x20}
      - {series: 'ordinal_share_used_ratio{job="ordinal",instance="a",kind="sessions"}', values: 0.7+0x20}
      - {series: 'ordinal_share_used_ratio{job="ordinal",instance="a",kind="transactions"}', values: 0+0x17 1+0x2}
      - {series: 'ordinal_share_refusals_total{job="ordinal",instance="a",kind="calls"}', values: 0+3x20}
      - {series: 'ordinal_share_refusals_total{job="ordinal",instance="a",kind="transactions"}', values: 0+0x17 9+0x2}
      - {series: 'ordinal_capacity_used_ratio{job="ordinal",instance="a",kind="holds"}', values: 0.1+0x20}
      - {series: 'ordinal_capacity_used_ratio{job="ordinal",instance="a",kind="subscriptions"}', values: 0.1+0x20}
      - {series: 'ordinal_capacity_used_ratio{job="ordinal",instance="b",kind="subscriptions"}', values: 1+0x20}
      - {series: 'ordinal_expiry_lag_seconds{job="ordinal",instance="a"}', values: 0+30x20}
    promql_expr_test:
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="OrdinalShareNearlyFull",kind="leases"}', value: 1}
          - {labels: '{alertname="OrdinalShareRefuses",kind="calls"}', value: 1}
          - {labels: '{alertname="OrdinalCapacityNearlyFull",kind="subscriptions"}', value: 1}
          - {labels: '{alertname="OrdinalExpiryLags"}', value: 1}

  - name: a follower that has stopped, beside daily saves and a healthy follower
    interval: 1m
    input_series:
      - {series: 'ordinal_backup_followers{job="stopped"}', values: 1+0x15}
      - {series: 'ordinal_backup_age_seconds{job="stopped"}', values: 5+60x15}
      - {series: 'ordinal_backup_held_bytes{job="stopped"}', values: 0+3x15}
      - {series: 'ordinal_backup_held_limit_bytes{job="stopped"}', values: 100+0x15}
      - {series: 'ordinal_backup_followers{job="daily"}', values: 0+0x15}
      - {series: 'ordinal_backup_age_seconds{job="daily"}', values: 80000+60x15}
      - {series: 'ordinal_backup_followers{job="healthy"}', values: 1+0x15}
      - {series: 'ordinal_backup_age_seconds{job="healthy"}', values: 14+0x15}
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertstate="firing", alertname=~"OrdinalBackup.*"})
        eval_time: 11m
        exp_samples:
          - {labels: '{job="stopped"}', value: 2}

  - name: a cluster with every problem, beside a healthy one
    interval: 1m
    input_series:
      - {series: 'up{job="ordinal-managers",cluster="bad"}', values: 0+0x40}
      - {series: 'ordinal_service_desired_tasks{cluster="bad",service="web"}', values: 3+0x40}
      - {series: 'ordinal_service_running_tasks{cluster="bad",service="web"}', values: 3+0x40}
      - {series: 'ordinal_service_unhealthy_tasks{cluster="bad",service="web"}', values: 1+0x40}
      - {series: 'ordinal_service_restarts_total{cluster="bad",service="web"}', values: 0+1x40}
      - {series: 'ordinal_service_deployment_seconds{cluster="bad",service="web"}', values: 0+60x40}
      - {series: 'ordinal_service_desired_tasks{cluster="good",service="web"}', values: 3+0x40}
      - {series: 'ordinal_service_running_tasks{cluster="good",service="web"}', values: 4+0x40}
      - {series: 'ordinal_service_unhealthy_tasks{cluster="good",service="web"}', values: 1+0x40}
      - {series: 'ordinal_service_restarts_total{cluster="good",service="web"}', values: 9+0x40}
      - {series: 'ordinal_service_deployment_seconds{cluster="good",service="web"}', values: 0+0x40}
      - {series: 'ordinal_instance_draining_tasks{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_manager_metrics_withheld{cluster="bad"}', values: 1+0x40}
      - {series: 'ordinal_manager_metrics_withheld{cluster="good"}', values: 0+0x40}
      - {series: 'ordinal_tasks_container_restarts_total{cluster="bad",service="web"}', values: 0+1x40}
      - {series: 'ordinal_tasks_container_restarts_total{cluster="good",service="web"}', values: 9+0x40}
      - {series: 'ordinal_instance_impaired{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_instance_broken_path{cluster="bad",container_instance="a",peer="b",cause="silent"}', values: 1+0x40}
      - {series: 'ordinal_instance_without_network{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_instance_quarantines{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_queue_jobs_without_scheduler{cluster="bad",scheduler="a"}', values: 1+0x40}
      - {series: 'ordinal_instance_disconnected{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_instance_unknown_tasks{cluster="bad",container_instance="a"}', values: 1+0x40}
      - {series: 'ordinal_instance_draining_tasks{cluster="good",container_instance="b"}', values: 0+0x40}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{cluster="bad"}', value: 14}
  - name: nodes
    interval: 5m
    input_series:
      - {series: 'ordinal_node_authority_remaining_seconds{job="bad"}', values: 2500000+0x300}
      - {series: 'ordinal_node_authority_remaining_seconds{job="good"}', values: 2700000+0x300}
      - {series: 'ordinal_node_profile_remaining_seconds{job="bad"}', values: 2500000+0x300}
      - {series: 'ordinal_node_profile_remaining_seconds{job="good"}', values: 2700000+0x300}
      - {series: 'ordinal_node_rotating{job="bad"}', values: 1+0x300}
      - {series: 'ordinal_node_rotating{job="good"}', values: 0+0x300}
      - {series: 'ordinal_node_backup_age_seconds{job="bad"}', values: 400+0x300}
      - {series: 'ordinal_node_backup_age_seconds{job="good"}', values: 20+0x300}
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertstate="firing",job=~"bad|good"})
        eval_time: 25h
        exp_samples:
          - {labels: '{job="bad"}', value: 4}
  - name: webhooks
    interval: 1m
    input_series:
      - {series: 'ordinal_webhook_ready{job="bad",instance="a"}', values: 0+0x30}
      - {series: 'ordinal_webhook_ready{job="good",instance="a"}', values: 1+0x24 0+0x5}
      - {series: 'ordinal_webhook_ready{job="good",instance="b"}', values: 1+0x30}
      - {series: 'ordinal_webhook_reviews_seconds_count{job="bad",result="failed"}', values: 0+1x30}
      - {series: 'ordinal_webhook_reviews_seconds_count{job="good",result="failed"}', values: 7+0x30}
      - {series: 'ordinal_webhook_reviews_seconds_count{job="good",result="refused"}', values: 0+9x30}
      - {series: 'ordinal_webhook_certificate_remaining_seconds{job="bad"}', values: 1200000+0x30}
      - {series: 'ordinal_webhook_certificate_remaining_seconds{job="good"}', values: 1300000+0x30}
      - {series: 'ordinal_webhook_shared_nodes{job="good",instance="b"}', values: 3+0x30}
      - {series: 'ordinal_webhook_shared_nodes{job="bad",instance="a"}', values: 0+0x30}
      - {series: 'ordinal_webhook_shared_nodes{job="mistyped",instance="a"}', values: 0+0x30}
      - {series: 'ordinal_webhook_ready{job="mistyped",instance="a"}', values: 1+0x30}
      - {series: 'up{job="ordinal-webhook",instance="a"}', values: 0+0x30}
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertstate="firing",alertname=~"OrdinalWebhook.*"})
        eval_time: 30m
        exp_samples:
          - {labels: '{job="bad"}', value: 4}
          - {labels: '{job="mistyped"}', value: 1}
          - {labels: '{job="ordinal-webhook"}', value: 2}
