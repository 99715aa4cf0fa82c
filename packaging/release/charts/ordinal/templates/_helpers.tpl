{{- define "ordinal.name" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- /* Without a tag, a pod that moves could upgrade by itself. A colon before the last slash belongs to a registry's port. */}}
{{- define "ordinal.image" -}}
{{- $image := required "image is missing: set it to the image that you have built, or add --reuse-values to an upgrade" .Values.image }}
{{- quote (regexMatch "[:@]" (base $image) | ternary $image (printf "%s:%s" $image .Chart.AppVersion)) }}
{{- end }}

{{- /* Refuses values that would be unsafe, or have no effect. */}}
{{- define "ordinal.check" -}}
{{- if eq (toString .Values.enabled) "false" }}
{{- fail (printf "enabled is for a parent chart: add 'condition: %s.enabled' to its dependency" .Chart.Name) }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.administrator) }}
{{- fail "administrator is missing: set it to the identity that manages the store, such as admin. It turns access control on, so first give the clients of a running store their rights" }}
{{- end }}
{{- if and .Values.administrator (not .Values.tls.enabled) }}
{{- fail "administrator needs a certificate to prove its identity: set tls.enabled too" }}
{{- end }}
{{- end }}

{{- define "ordinal.start" -}}
{{ required "start is missing: set it to new for a new store" .Values.start }}
{{- end }}

{{- /* Shell code that puts the store's own domain into a list of addresses. */}}
{{- define "ordinal.inDomain" -}}
{{- $peers := printf "%s-peers" (include "ordinal.name" .) -}}
sed "s/\.{{ $peers }}[^:]*:/.{{ $peers }}$(</data/domain):/g"
{{- end }}

{{- define "ordinal.options" -}}
{{- with .Values.tls }}
{{- if .enabled -}}
--tls-cert /certs/{{ .certificate }}
{{- with .key }} --tls-key /certs/{{ . }}{{ end }}
{{- with .authority }} --tls-ca /certs/{{ . }}{{ end }}
{{- if .required }} --require-tls{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "ordinal.pod" -}}
automountServiceAccountToken: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "ordinal.container" -}}
image: {{ include "ordinal.image" . }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "ordinal.settings" -}}
envFrom:
  - configMapRef: {name: {{ include "ordinal.name" . }}}
    prefix: STORE_
  - configMapRef: {name: {{ include "ordinal.name" . }}-tls, optional: true}
    prefix: STORE_
  - configMapRef: {name: {{ include "ordinal.name" . }}-backup, optional: true}
    prefix: BACKUP_
{{- end }}
