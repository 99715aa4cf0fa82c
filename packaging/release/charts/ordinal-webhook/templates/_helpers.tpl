{{- define "webhook.metadata" -}}
metadata:
  name: {{ .Release.Name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app: {{ .Release.Name }}}
{{- end }}

{{- /* Not empty if the pods issue certificates, for the API server or for their store. */}}
{{- define "webhook.hasAuthority" -}}
{{- if not (and .Values.certificate.secretName .Values.store.addresses) }}true{{ end }}
{{- end }}

{{- /* Refuses values that would have no effect. */}}
{{- define "webhook.check" -}}
{{- if eq .Release.Namespace "default" }}
{{- fail "the pods of the release's namespace are never checked, so give it its own: add --namespace ordinal --create-namespace" }}
{{- end }}
{{- with .Values }}
{{- if and .reportOnly (eq .failurePolicy "Fail") }}
{{- fail "reportOnly must never keep a pod from its node: set failurePolicy to Ignore" }}
{{- end }}
{{- if and .store.secretName (not .store.addresses) }}
{{- fail "store.secretName is for an existing store: set store.addresses too" }}
{{- end }}
{{- if and (ne (int .store.copies) 2) (not .store.addresses) }}
{{- fail "store.copies is for an existing store: set store.addresses too" }}
{{- end }}
{{- if and (ne (list .store.certificate .store.key .store.authority | join " ") "tls.crt tls.key ca.crt") (not .store.secretName) }}
{{- fail "store.certificate, store.key and store.authority are keys of a Secret: set store.secretName too" }}
{{- end }}
{{- $mounted := .certificate.mounted }}
{{- if and (or $mounted.file $mounted.caBundle) (not (and $mounted.file $mounted.caBundle .certificate.secretName .store.addresses)) }}
{{- fail "certificate.mounted needs its file and its caBundle, and also certificate.secretName and store.addresses" }}
{{- end }}
{{- end }}
{{- end }}
