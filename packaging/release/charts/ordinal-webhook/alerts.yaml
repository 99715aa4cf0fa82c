# Generated from monitoring/alerts.yaml.
groups:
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
