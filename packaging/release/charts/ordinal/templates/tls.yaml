{{- if .Values.tls.enabled -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-tls
data:
  options: {{ include "ordinal.options" . }}
{{- end }}
