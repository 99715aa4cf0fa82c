{{- /* The pods fill these in. The chart creates them, so that they go with the release. */}}
{{- if include "webhook.hasAuthority" . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "webhook.name" . }}-authority
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- if not .Values.store.addresses }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "webhook.name" . }}-seating
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
