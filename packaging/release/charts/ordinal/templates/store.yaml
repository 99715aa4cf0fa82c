{{- include "ordinal.check" . }}
{{- $name := include "ordinal.name" . }}
{{- $peers := printf "%s-peers%s" $name (.Values.domain | default (printf ".%s.svc" .Release.Namespace)) }}
{{- $start := include "ordinal.start" . }}
{{- $members := list }}
{{- $seeds := list }}
{{- range $pod := until 3 }}
{{- $host := printf "%s-%d.%s" $name $pod $peers }}
{{- $members = append $members (printf "%d=%s:7101/%s:7001" (add1 $pod) $host $host) }}
{{- $seeds = append $seeds (printf "%s:7101" $host) }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  cluster: {{ required "cluster is missing: set it to a new UUID, or to the store's own in an upgrade" .Values.cluster }}
  start: {{ $start }}
  {{- if eq $start "restore" }}
  restore: {{ required "start: restore needs restore, the options that 'backup restore --dry-run' printed" .Values.restore | quote }}
  {{- $_ := required "start: restore needs backup.destination" .Values.backup.destination }}
  {{- else if .Values.restore }}
  {{- fail "restore has no effect without start: restore" }}
  {{- end }}
  # The pods replace the domain in these names with the one that the store was founded with, by default that of their namespace.
  members: >-
    {{ join "," $members }}
  peers: {{ join "," $seeds }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {app: {{ $name }}}
spec:
  selector: {app: {{ $name }}}
  ports:
    - {name: clients, port: 7001}
    - {name: metrics, port: 7201}
---
# Replicas find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
  labels: {app: {{ $name }}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}}
  ports:
    - {name: peers, port: 7101}
    - {name: clients, port: 7001}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: {{ $name }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {app: {{ $name }}}
spec:
  serviceName: {{ $name }}-peers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}}
      {{- with include "ordinal.options" . }}
      # A change of these options restarts the pods.
      annotations: {ordinal.dev/tls: {{ quote . }}, ordinal.dev/administrator: {{ quote $.Values.administrator }}}
      {{- end }}
    spec:
      serviceAccountName: {{ $name }}-replica
      {{- include "ordinal.pod" . | nindent 6 }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: {{ $name }}}
      initContainers:
        - name: format
          {{- include "ordinal.container" . | nindent 10 }}
          {{- include "ordinal.settings" . | nindent 10 }}
          command:
            - bash
            - -uc
            - |
              set -e
              node=$((${HOSTNAME##*-} + 1))
              options=(--name {{ $name }} --volume /data --cluster "$STORE_cluster" --node $node{{ with .Values.domain }} --domain {{ squote . }}{{ end }})
              if [ "$STORE_start" = join ]; then options+=(--join); fi
              if [ "${STORE_administrator:-}" ]; then options+=(--administrator "$STORE_administrator"); fi
              # Data without an identity is of no use.
              [ -e /data/replica/identity ] || [ -e /data/replica/identity.copy ] || rm -rf /data/replica
              if [ ! -e /data/replica ]; then
                # This leaves a ticket only if the node has never started.
                /ordinal/ordinal store-pod "${options[@]}"
                members=$({{ include "ordinal.inDomain" . }} <<<"$STORE_members")
                draft=(--dir /data/draft --cluster "$STORE_cluster" --node $node)
                rm -rf /data/draft
                if [ ! -e /data/ticket ]; then
                  /ordinal/ordinal format "${draft[@]}" --join
                elif [ "$STORE_start" = restore ]; then
                  /ordinal/ordinal backup restore "$BACKUP_destination" $BACKUP_access $STORE_restore "${draft[@]}" --members "$members"
                else
                  /ordinal/ordinal format "${draft[@]}" --members "$members"
                fi
                mv /data/draft /data/replica
              fi
              exec /ordinal/ordinal store-pod "${options[@]}"
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: backup, mountPath: /secrets, readOnly: true}
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      containers:
        - name: replica
          {{- include "ordinal.container" . | nindent 10 }}
          {{- include "ordinal.settings" . | nindent 10 }}
          # Kubernetes restarts a container after every exit code. After one that needs a person, this file keeps the replica
          # from starting until its pod is deleted. An emptyDir would make `kubectl drain` refuse.
          env:
            - {name: ORDINAL_HALT_FILE, value: /dev/shm/halted}
            - {name: MORE_OPTIONS, value: {{ quote .Values.options }}}
          command:
            - bash
            - -euc
            - |
              host=$HOSTNAME.{{ $name }}-peers$(</data/domain)
              peers=$({{ include "ordinal.inDomain" . }} <<<"$STORE_peers")
              exec /ordinal/config/supervise server --dir /data/replica --node $((${HOSTNAME##*-} + 1)) --join "$peers" \
                --address "$host:7101/$host:7001" \
                --listen-peers 0.0.0.0:7101 --listen-clients 0.0.0.0:7001 ${STORE_options:-} $MORE_OPTIONS
          ports:
            - {name: peers, containerPort: 7101}
            - {name: clients, containerPort: 7001}
            - {name: metrics, containerPort: 7201}
          # A replica that reads its log or fetches a snapshot is healthy; it is ready when it can serve.
          startupProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 5
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certs, mountPath: /certs, readOnly: true}
      volumes:
        - name: certs
          secret: {secretName: {{ $name }}-tls, optional: {{ not .Values.tls.enabled }}, defaultMode: 288} # 0440
        - name: backup
          secret: {secretName: {{ $name }}-backup, optional: true, defaultMode: 288}
        # Only the first container may reach Kubernetes.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
