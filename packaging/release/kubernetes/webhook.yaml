# The webhook that keeps schedulers from overbooking nodes. It needs the store of ordinal.yaml and tls.yaml in the namespace
# `ordinal`, and the secret `ordinal-webhook`. Apply webhook-registration.yaml when it is ready: see docs/operate/kubernetes.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ordinal-webhook
  namespace: ordinal
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ordinal-webhook
rules:
  - apiGroups: [""]
    resources: [nodes, pods]
    verbs: [get, list, watch]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ordinal-webhook
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ordinal-webhook}
subjects:
  - {kind: ServiceAccount, name: ordinal-webhook, namespace: ordinal}
---
apiVersion: v1
kind: Service
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
spec:
  selector: {app: ordinal-webhook}
  ports:
    - {name: reviews, port: 443, targetPort: reviews}
    - {name: metrics, port: 7444}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ordinal-webhook
  namespace: ordinal
spec:
  maxUnavailable: 1
  # A copy that is not ready must not keep a node from draining.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: ordinal-webhook}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
spec:
  replicas: 2
  selector:
    matchLabels: {app: ordinal-webhook}
  template:
    metadata:
      labels: {app: ordinal-webhook}
    spec:
      serviceAccountName: ordinal-webhook
      # In a full cluster it displaces other pods, since none of them is placed without it.
      priorityClassName: system-cluster-critical
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: ordinal-webhook}
      containers:
        - name: webhook
          image: ordinal
          imagePullPolicy: IfNotPresent
          args:
            - webhook
            - --listen=0.0.0.0:7443
            - --listen-metrics=0.0.0.0:7444
            - --webhook-cert=/certs/webhook.pem
            - --addresses=ordinal:7001
            # Remove this line for a store without TLS.
            - --tls-cert=/certs/store.pem
          ports:
            - {name: reviews, containerPort: 7443}
            - {name: metrics, containerPort: 7444}
          livenessProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 2
          # It serves until the API servers have stopped choosing it.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 200m, memory: 384Mi}
            limits: {memory: 1280Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: certs, mountPath: /certs, readOnly: true}
      volumes:
        - name: certs
          secret: {secretName: ordinal-webhook, defaultMode: 288} # 0440
