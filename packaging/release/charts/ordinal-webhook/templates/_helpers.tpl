{{- define "webhook.metadata" -}}
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {app: {{ .Release.Name }}}
{{- end }}

{{- /* Refuses values that would have no effect. */}}
{{- define "webhook.check" -}}
{{- with .Values }}
{{- if and .reportOnly (eq .failurePolicy "Fail") }}
{{- fail "reportOnly must never keep a pod from its node: set failurePolicy to Ignore" }}
{{- end }}
{{- if and .store.secretName (not .store.addresses) }}
{{- fail "store.secretName is for an existing store: set store.addresses too" }}
{{- end }}
{{- $mounted := .certificate.mounted }}
{{- if and (or $mounted.file $mounted.caBundle) (not (and $mounted.file $mounted.caBundle .certificate.secretName .store.addresses)) }}
{{- fail "certificate.mounted needs its file and its caBundle, and also certificate.secretName and store.addresses" }}
{{- end }}
{{- end }}
{{- end }}
