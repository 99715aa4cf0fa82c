{{- if .Values.backup.destination }}
{{- $name := include "ordinal.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-backup
data:
  destination: {{ quote .Values.backup.destination }}
  # For every command that reads or writes the backup.
  access: --s3-endpoint {{ required "backup.destination needs backup.endpoint, the URL of its server" .Values.backup.endpoint }}{{ with .Values.backup.region }} --s3-region {{ . }}{{ end }} --s3-credentials /secrets/credentials --key-file /secrets/backup.key
  options: {{ quote .Values.backup.options }}
{{- /* The restored store has a new history, which must not be saved over the backup that it came from. */}}
{{- if ne (include "ordinal.start" .) "restore" }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-backup
  labels: {app: {{ $name }}-backup}
spec:
  replicas: 1
  # A destination has one follower.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: {{ $name }}-backup}
  template:
    metadata:
      labels: {app: {{ $name }}-backup, ordinal.dev/client: "true"}
      # A change of the settings restarts the pod.
      annotations: {ordinal.dev/settings: {{ toJson .Values.backup | sha1sum | quote }}}
    spec:
      {{- include "ordinal.pod" . | nindent 6 }}
      containers:
        - name: backup
          {{- include "ordinal.container" . | nindent 10 }}
          envFrom:
            - configMapRef: {name: {{ $name }}-backup}
              prefix: BACKUP_
          command:
            - bash
            - -euc
            - |
              exec /ordinal/ordinal backup save --follow "$BACKUP_destination" $BACKUP_access $BACKUP_options \
                --addresses {{ $name }}:7001 --listen-metrics 0.0.0.0:7201
          ports:
            - {name: metrics, containerPort: 7201}
          resources:
            {{- toYaml .Values.backup.resources | nindent 12 }}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: {{ $name }}-backup, defaultMode: 288} # 0440
{{- end }}
{{- end }}
