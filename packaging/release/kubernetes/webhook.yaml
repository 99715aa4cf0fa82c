# The webhook that keeps schedulers from overbooking nodes. It needs the store of ordinal.yaml and tls.yaml in the namespace
# `ordinal`, and two certificates, which you must renew within a year:
#
#   ./ordinal cert --client webhook
#   ./ordinal cert ordinal-webhook.ordinal.svc --dir webhook-certs
#   kubectl --namespace ordinal create secret generic ordinal-webhook --from-file=store.pem=certs/webhook.pem \
#     --from-file=webhook.pem=webhook-certs/ordinal-webhook.ordinal.svc.pem
#   kubectl apply -f webhook.yaml
#
# As the store's administrator, run `ordinal access grant webhook --write kubernetes/ --subscribe kubernetes/ --to webhook`.
# Apply webhook-registration.yaml when it is ready. Give the store's pods the same priority class as these.
#
# Generated from the chart ordinal-webhook.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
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
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
  # Its UID identifies the cluster.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [ordinal-webhook]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ordinal-webhook
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ordinal-webhook}
subjects:
  - {kind: ServiceAccount, name: ordinal-webhook, namespace: ordinal}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
rules:
  # The registration is in force only while this right exists.
  - apiGroups: [ordinal.dev]
    resources: [reviews]
    verbs: [answer]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [ordinal-webhook]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ordinal-webhook}
subjects:
  - {kind: ServiceAccount, name: ordinal-webhook, namespace: ordinal}
---
# Some clusters allow this priority class only in a namespace that has a quota for it.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: ordinal-webhook
  namespace: ordinal
spec:
  hard: {pods: "100"}
  scopeSelector:
    matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [system-cluster-critical]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
spec:
  maxUnavailable: 1
  # A copy that is not ready must not keep a node from draining.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: ordinal-webhook}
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ordinal-webhook
  namespace: ordinal
  labels: {app: ordinal-webhook}
  annotations: {ordinal.dev/store: "ordinal:7001", ordinal.dev/prefix: "kubernetes/"}
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app: ordinal-webhook}
  template:
    metadata:
      labels: {app: ordinal-webhook, ordinal.dev/client: "true"}
    spec:
      serviceAccountName: ordinal-webhook
      priorityClassName: system-cluster-critical
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 20
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 20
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
            matchLabels: {app: ordinal-webhook}
      containers:
        - name: webhook
          image: "ordinal:0.10.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          args:
            - webhook-pod
            - --name=ordinal-webhook
            - --namespace=ordinal
            - --pod-ip=$(POD_IP)
            - --webhook-cert=/certs/webhook.pem
            - --listen=0.0.0.0:7443
            - --listen-metrics=0.0.0.0:7444
            - --hold=40s
            - --addresses=ordinal:7001
            - --prefix=kubernetes/
            # Only for a store with TLS.
            - --tls-cert=/store/store.pem
          env:
            - {name: ORDINAL_JAVA_OPTS, value: ""}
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
            limits:
              memory: 1280Mi
            requests:
              cpu: 200m
              memory: 384Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: store, mountPath: /store, readOnly: true}
      volumes:
        - name: certs
          secret: {secretName: ordinal-webhook, defaultMode: 288} # 0440
        - name: store
          secret: {secretName: ordinal-webhook, defaultMode: 288}
