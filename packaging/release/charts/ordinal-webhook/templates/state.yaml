{{- /* The pods fill these in. The chart creates them, because a right to create cannot be limited to a name. */}}
{{- if include "webhook.hasAuthority" . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-authority
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- if not .Values.store.addresses }}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
{{ include "webhook.metadata" . }}
{{- end }}
