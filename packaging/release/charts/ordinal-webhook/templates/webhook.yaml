{{- include "webhook.check" . }}
{{- $name := include "webhook.name" . }}
{{- $store := .Values.store }}
{{- $certificate := .Values.certificate -}}
apiVersion: v1
kind: Service
{{ include "webhook.metadata" . }}
spec:
  selector: {app: {{ $name }}}
  ports:
    - {name: reviews, port: 443, targetPort: reviews}
    - {name: metrics, port: 7444}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "webhook.metadata" . }}
spec:
  maxUnavailable: 1
  # A copy that is not ready must not keep a node from draining.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: {{ $name }}}
---
apiVersion: apps/v1
kind: Deployment
{{ include "webhook.metadata" . }}
  annotations: {ordinal.dev/store: {{ quote $store.addresses }}, ordinal.dev/prefix: {{ include "webhook.prefix" . | quote }}}
spec:
  replicas: {{ $store.addresses | empty | ternary 3 $store.copies }}
  strategy:
    {{- if $store.addresses }}
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    {{- else }}
    # A new pod takes the place of an old one in the store, so it cannot be ready before that one has ended. If the old pods are
    # broken, it takes three new ones to begin a store.
    type: RollingUpdate
    rollingUpdate: {maxSurge: 2, maxUnavailable: 1}
    {{- end }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}{{ if $store.addresses }}, ordinal.dev/client: "true"{{ end }}}
    spec:
      serviceAccountName: {{ $name }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      # Unlike an anti-affinity, this ignores the pods that new ones replace.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {app: {{ $name }}}
      containers:
        - name: webhook
          image: {{ include "webhook.image" . }}
          imagePullPolicy: {{ .Values.imagePullPolicy }}
          args:
            - webhook-pod
            - --name={{ $name }}
            - --namespace={{ .Release.Namespace }}
            - --pod-ip=$(POD_IP)
            {{- if $certificate.mounted.file }}
            - --webhook-cert=/certs/{{ $certificate.mounted.file }}
            {{- else if $certificate.secretName }}
            - --certificate-secret={{ $certificate.secretName }}
            {{- end }}
            - --listen=0.0.0.0:7443
            - --listen-metrics=0.0.0.0:7444
            - --hold={{ .Values.hold }}
            {{- range $label, $value := .Values.sharedNodes }}
            - --node-selector={{ $label }}={{ $value }}
            {{- end }}
            {{- if .Values.reportOnly }}
            - --report-only
            {{- end }}
            {{- with $store.addresses }}
            - --addresses={{ . }}
            - --prefix={{ include "webhook.prefix" $ }}
            {{- end }}
            {{- if $store.secretName }}
            # Only for a store with TLS.
            - --tls-cert=/store/{{ $store.certificate }}
            {{- with $store.key }}
            - --tls-key=/store/{{ . }}
            {{- end }}
            {{- with $store.authority }}
            - --tls-ca=/store/{{ . }}
            {{- end }}
            {{- end }}
          env:
            - {name: ORDINAL_JAVA_OPTS, value: {{ quote .Values.javaOptions }}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          ports:
            - {name: reviews, containerPort: 7443}
            - {name: metrics, containerPort: 7444}
          startupProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
          # It serves until the API servers have stopped choosing it.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      {{- if or $certificate.mounted.file $store.secretName }}
          volumeMounts:
            {{- if $certificate.mounted.file }}
            - {name: certs, mountPath: /certs, readOnly: true}
            {{- end }}
            {{- if $store.secretName }}
            - {name: store, mountPath: /store, readOnly: true}
            {{- end }}
      volumes:
        {{- if $certificate.mounted.file }}
        - name: certs
          secret: {secretName: {{ $certificate.secretName }}, defaultMode: 288} # 0440
        {{- end }}
        {{- with $store.secretName }}
        - name: store
          secret: {secretName: {{ . }}, defaultMode: 288}
        {{- end }}
      {{- end }}
