# A following backup of the store in ordinal.yaml. Set the destination below, and make the secret first:
#
#   openssl rand -hex 32 > backup.key
#   kubectl create secret generic ordinal-backup --from-file=backup.key --from-file=credentials
#   kubectl apply -f backup.yaml
#
# `credentials` is an AWS credentials file. Keep a copy of backup.key outside the cluster. For a store with TLS, add
# --from-file=admin.pem=certs/admin.pem to the secret, and --tls-cert /secrets/admin.pem to `options`.
#
# Generated from the chart ordinal.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ordinal-backup
data:
  destination: "s3://BUCKET/ordinal"
  # For every command that reads or writes the backup.
  access: --s3-endpoint https://s3.example.com --s3-credentials /secrets/credentials --key-file /secrets/backup.key
  options: "--keep 7d"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ordinal-backup
  labels: {app: ordinal-backup}
spec:
  replicas: 1
  # A destination has one follower.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: ordinal-backup}
  template:
    metadata:
      labels: {app: ordinal-backup, ordinal.dev/client: "true"}
      # A change of the settings restarts the pod.
      annotations: {ordinal.dev/settings: "4f647d87bfe498605f5a2a7158c37ec691386c4f"}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: backup
          image: "ordinal:0.10.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          envFrom:
            - configMapRef: {name: ordinal-backup}
              prefix: BACKUP_
          command:
            - bash
            - -euc
            - |
              exec /ordinal/ordinal backup save --follow "$BACKUP_destination" $BACKUP_access $BACKUP_options \
                --addresses ordinal:7001 --listen-metrics 0.0.0.0:7201
          ports:
            - {name: metrics, containerPort: 7201}
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: ordinal-backup, defaultMode: 288} # 0440
