# The image that you have built. It is required, and your nodes must be able to pull it.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The store's ID: a new UUID. It is required, and must stay the same in every upgrade.
cluster: ""
# What a replica does with an empty volume: `new` founds the store, `join` copies the data from the others, and `restore` reads the
# backup. It is required. Change it to `join` as soon as the store runs.
start: ""
# With `start: restore`, the options that `backup restore --dry-run` printed, except for --cluster.
restore: ""
# The store directs clients to POD.RELEASE-peers. For clients in other namespaces, set this to .NAMESPACE.svc before the first start.
domain: ""
# Further options of `ordinal server`.
options: ""

storage:
  size: 10Gi
  className: ""

resources:
  requests: {cpu: 500m, memory: 512Mi}
  limits: {memory: 640Mi}
priorityClassName: ""
nodeSelector: {}
tolerations: []

# TLS takes its files from the Secret RELEASE-tls.
tls:
  enabled: false
  # Refuses plaintext. Switch a running store in two upgrades, the first with `false`.
  required: true
  # The Secret's keys. A file from `ordinal cert` has all three parts, so leave the other two empty.
  certificate: tls.crt
  key: tls.key
  authority: ca.crt

# The backup takes the files backup.key and credentials from the Secret RELEASE-backup, which it mounts at /secrets.
backup:
  # Such as s3://BUCKET/ordinal. Without it, there is no backup.
  destination: ""
  # Such as https://s3.example.com.
  endpoint: ""
  # The bucket's region, if it is not us-east-1.
  region: ""
  # Further options of `ordinal backup save`. Without --keep, nothing is pruned.
  # With TLS, add a client's certificate to the Secret, and --tls-cert /secrets/FILE here.
  options: --keep 7d
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}
