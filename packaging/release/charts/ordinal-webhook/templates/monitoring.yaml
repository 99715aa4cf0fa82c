{{- if .Values.monitoring.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "webhook.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {app: {{ include "webhook.name" . }}}
  podMetricsEndpoints:
    - port: metrics
      # The alerts expect this name.
      relabelings: [{targetLabel: job, replacement: ordinal-webhook}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "webhook.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "alerts.yaml" | trim | nindent 2 }}
        # Without any pod, the rules above have no series.
        - alert: OrdinalWebhookHasNoPods
          expr: absent(up{job="ordinal-webhook"})
          for: 3m
          labels: {severity: critical}
          annotations:
            summary: "No pod of the webhook runs, so pods are bound unchecked or not at all. See the events of its Deployment."
            manual: kubernetes.md#failures
{{- end }}
