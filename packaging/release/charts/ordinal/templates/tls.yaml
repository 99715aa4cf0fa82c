{{- if .Values.tls.enabled -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "ordinal.name" . }}-tls
data:
  options: {{ include "ordinal.options" . }}
  {{- if .Values.tls.required }}
  administrator: {{ quote .Values.administrator }}
  {{- end }}
{{- end }}
