# A store of three replicas: `kubectl apply -f ordinal.yaml`. tls.yaml gives it TLS.
#
# Before the first start, set `cluster` to a new UUID. Clients use ordinal:7001, and need the label ordinal.dev/client=true.
# With `start: restore` and a key `restore`, a new store is filled from the backup in backup.yaml: see docs/operate/restarts.md.
#
# Generated from the chart ordinal.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ordinal-replica
---
# The pods create this ConfigMap, and record in it which nodes have started. It is not part of the release, so it outlasts every
# upgrade, rollback and sync.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ordinal-replica
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [ordinal-founding]
    verbs: [get, create, patch, update]
  # A StatefulSet that is older than its account has run without that record, so its pods only join.
  - apiGroups: ["", apps]
    resources: [serviceaccounts, statefulsets]
    resourceNames: [ordinal, ordinal-replica]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ordinal-replica
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ordinal-replica}
subjects:
  - {kind: ServiceAccount, name: ordinal-replica}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ordinal
spec:
  podSelector:
    matchLabels: {app: ordinal}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: ordinal}}
    # Clients. The second port is for etcd's API, if it is on.
    - ports: [{port: 7001}, {port: 2379}]
      from:
        - podSelector: {matchLabels: {ordinal.dev/client: "true"}}
    # Metrics and probes.
    - ports: [{port: 7201}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ordinal
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: ordinal}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ordinal
data:
  cluster: 6f1c0a52-9d3e-4a7b-8f21-5f0c9b7e1d44
  start: new
  # The pods replace the domain in these names with the one that the store was founded with, by default that of their namespace.
  members: >-
    1=ordinal-0.ordinal-peers.ordinal.svc:7101/ordinal-0.ordinal-peers.ordinal.svc:7001,2=ordinal-1.ordinal-peers.ordinal.svc:7101/ordinal-1.ordinal-peers.ordinal.svc:7001,3=ordinal-2.ordinal-peers.ordinal.svc:7101/ordinal-2.ordinal-peers.ordinal.svc:7001
  peers: ordinal-0.ordinal-peers.ordinal.svc:7101,ordinal-1.ordinal-peers.ordinal.svc:7101,ordinal-2.ordinal-peers.ordinal.svc:7101
---
apiVersion: v1
kind: Service
metadata:
  name: ordinal
  labels: {app: ordinal}
spec:
  selector: {app: ordinal}
  ports:
    - {name: clients, port: 7001}
    - {name: metrics, port: 7201}
---
# Replicas find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: ordinal-peers
  labels: {app: ordinal}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: ordinal}
  ports:
    - {name: peers, port: 7101}
    - {name: clients, port: 7001}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ordinal
  labels: {app: ordinal}
spec:
  serviceName: ordinal-peers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: ordinal}
  template:
    metadata:
      labels: {app: ordinal}
    spec:
      serviceAccountName: ordinal-replica
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: ordinal}
      initContainers:
        - name: format
          image: "ordinal:0.10.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          envFrom:
            - configMapRef: {name: ordinal}
              prefix: STORE_
            - configMapRef: {name: ordinal-tls, optional: true}
              prefix: STORE_
            - configMapRef: {name: ordinal-backup, optional: true}
              prefix: BACKUP_
          command:
            - bash
            - -uc
            - |
              set -e
              node=$((${HOSTNAME##*-} + 1))
              options=(--name ordinal --volume /data --cluster "$STORE_cluster" --node $node)
              if [ "$STORE_start" = join ]; then options+=(--join); fi
              if [ "${STORE_administrator:-}" ]; then options+=(--administrator "$STORE_administrator"); fi
              # Data without an identity is of no use.
              [ -e /data/replica/identity ] || [ -e /data/replica/identity.copy ] || rm -rf /data/replica
              if [ ! -e /data/replica ]; then
                # This leaves a ticket only if the node has never started.
                /ordinal/ordinal store-pod "${options[@]}"
                members=$(sed "s/\.ordinal-peers[^:]*:/.ordinal-peers$(</data/domain):/g" <<<"$STORE_members")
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
          image: "ordinal:0.10.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          envFrom:
            - configMapRef: {name: ordinal}
              prefix: STORE_
            - configMapRef: {name: ordinal-tls, optional: true}
              prefix: STORE_
            - configMapRef: {name: ordinal-backup, optional: true}
              prefix: BACKUP_
          # Kubernetes restarts a container after every exit code. After one that needs a person, this file keeps the replica
          # from starting until its pod is deleted. An emptyDir would make `kubectl drain` refuse.
          env:
            - {name: ORDINAL_HALT_FILE, value: /dev/shm/halted}
            - {name: MORE_OPTIONS, value: ""}
          command:
            - bash
            - -euc
            - |
              host=$HOSTNAME.ordinal-peers$(</data/domain)
              peers=$(sed "s/\.ordinal-peers[^:]*:/.ordinal-peers$(</data/domain):/g" <<<"$STORE_peers")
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
            limits:
              memory: 512Mi
            requests:
              cpu: 500m
              memory: 512Mi
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certs, mountPath: /certs, readOnly: true}
      volumes:
        - name: certs
          secret: {secretName: ordinal-tls, optional: true, defaultMode: 288} # 0440
        - name: backup
          secret: {secretName: ordinal-backup, optional: true, defaultMode: 288}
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
        resources:
          requests:
            storage: 10Gi
