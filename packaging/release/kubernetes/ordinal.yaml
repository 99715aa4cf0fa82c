# A store of three replicas: `kubectl apply -f ordinal.yaml`. Clients in its namespace use ordinal:7001. tls.yaml gives it TLS.
#
# Before the first start, set `cluster` to a new UUID. When all replicas are ready, set `start` to "join": from then on a replica
# that has lost its volume joins the others as a new disk, instead of voting again after it has forgotten what it promised.
# With `start: restore` and a key `restore`, each empty volume is filled from the backup in backup.yaml: see docs/operate/restarts.md.
#
# Generated from the chart ordinal.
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
  members: >-
    1=ordinal-0.ordinal-peers:7101/ordinal-0.ordinal-peers:7001,2=ordinal-1.ordinal-peers:7101/ordinal-1.ordinal-peers:7001,3=ordinal-2.ordinal-peers:7101/ordinal-2.ordinal-peers:7001
  peers: ordinal-0.ordinal-peers:7101,ordinal-1.ordinal-peers:7101,ordinal-2.ordinal-peers:7101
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
          image: ordinal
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
              if [ "$STORE_start" = restore ]; then
                [ ! -e "/data/restored-$STORE_cluster" ] || exit 0
                /ordinal/ordinal backup restore "$BACKUP_destination" $BACKUP_access $STORE_restore --cluster "$STORE_cluster" \
                  --members "$STORE_members" --node $((${HOSTNAME##*-} + 1)) --dir /data/replica || exit
                touch "/data/restored-$STORE_cluster" && exec sync -f /data
                exit
              fi
              # A format that was cut off leaves no identity.
              [ -e /data/replica/identity ] || [ -e /data/replica/identity.copy ] || rm -rf /data/replica
              if [ "$STORE_start" = new ]; then how=(--members "$STORE_members"); else how=(--join); fi
              /ordinal/ordinal format --dir /data/replica --node $((${HOSTNAME##*-} + 1)) --cluster "$STORE_cluster" "${how[@]}"
              code=$?
              # 11: it was formatted before.
              [ $code = 11 ] || exit $code
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: backup, mountPath: /secrets, readOnly: true}
      containers:
        - name: replica
          image: ordinal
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
              exec /ordinal/config/supervise server --dir /data/replica --node $((${HOSTNAME##*-} + 1)) --join "$STORE_peers" \
                --address "$HOSTNAME.ordinal-peers:7101/$HOSTNAME.ordinal-peers:7001" \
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
              memory: 640Mi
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
