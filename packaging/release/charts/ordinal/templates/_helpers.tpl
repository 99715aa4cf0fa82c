{{- define "ordinal.start" -}}
{{ required "start is missing: set it to new for a new store, and to join once that runs" .Values.start }}
{{- end }}

{{- define "ordinal.peers" -}}
{{ .Release.Name }}-peers{{ .Values.domain }}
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
image: {{ required "image is missing: set it to the image that you have built, or add --reuse-values to an upgrade" .Values.image }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "ordinal.settings" -}}
envFrom:
  - configMapRef: {name: {{ .Release.Name }}}
    prefix: STORE_
  - configMapRef: {name: {{ .Release.Name }}-tls, optional: true}
    prefix: STORE_
  - configMapRef: {name: {{ .Release.Name }}-backup, optional: true}
    prefix: BACKUP_
{{- end }}
