{{- /* In a parent chart, the release's own name is left to the store. */}}
{{- define "webhook.name" -}}
{{ .Values.fullnameOverride | default (.Chart.IsRoot | ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name)) }}
{{- end }}

{{- /* For objects without a namespace. It is unique, because a Service's name has no dot. The pods follow the same rule. */}}
{{- define "webhook.clusterName" -}}
{{ include "webhook.name" . }}{{ if ne .Release.Namespace "ordinal" }}.{{ .Release.Namespace }}{{ end }}
{{- end }}

{{- define "webhook.prefix" -}}
{{ .Values.store.prefix | default "kubernetes/" }}
{{- end }}

{{- /* Without a tag, a pod that moves could upgrade by itself. A colon before the last slash belongs to a registry's port. */}}
{{- define "webhook.image" -}}
{{- $image := required "image is missing: set it to the image that you have built, or add --reuse-values to an upgrade" .Values.image }}
{{- quote (regexMatch "[:@]" (base $image) | ternary $image (printf "%s:%s" $image .Chart.AppVersion)) }}
{{- end }}

{{- define "webhook.metadata" -}}
metadata:
  name: {{ include "webhook.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app: {{ include "webhook.name" . }}}
{{- end }}

{{- /* Not empty if the pods issue certificates, for the API server or for their store. */}}
{{- define "webhook.hasAuthority" -}}
{{- if not (and .Values.certificate.secretName .Values.store.addresses) }}true{{ end }}
{{- end }}

{{- /* Refuses values that would have no effect. */}}
{{- define "webhook.check" -}}
{{- if eq (toString .Values.enabled) "false" }}
{{- fail (printf "enabled is for a parent chart: add 'condition: %s.enabled' to its dependency" .Chart.Name) }}
{{- end }}
{{- if and (ne (include "webhook.prefix" .) "kubernetes/") (not .Values.store.addresses) }}
{{- fail "store.prefix is for an existing store: set store.addresses too" }}
{{- end }}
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
{{- if and (or $mounted.file $mounted.caBundle $mounted.token) (not (and $mounted.file $mounted.caBundle $mounted.token .certificate.secretName .store.addresses)) }}
{{- fail "certificate.mounted needs its file, caBundle and token, and also certificate.secretName and store.addresses" }}
{{- end }}
{{- end }}
{{- end }}
