# The image that you have built. It is required, and your nodes must be able to pull it. Without a tag, it gets the chart's version.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []
# The name of its objects, here called NAME. By default, the release's name. It must stay the same in every upgrade.
fullnameOverride: ""

# The store's ID: a new UUID. It is required, and must stay the same in every upgrade.
cluster: ""
# What a replica does at its very first start: `new` founds the store, `restore` reads the backup, and `join` copies the data from the
# others. It is required. A replica that has started before always joins if its volume is empty.
start: ""
# With `start: restore`, the options that `backup restore --dry-run` printed, except for --cluster.
restore: ""
# The store directs clients to POD.NAME-peers, followed by this. By default, it is .NAMESPACE.svc. A store keeps its first domain.
domain: ""
# Further options of `ordinal server`.
options: ""

# Only pods of this namespace with the label `ordinal.dev/client: "true"` reach the store.
networkPolicy:
  enabled: true
  # Further clients, as entries of a NetworkPolicy's `from`. For example, [{podSelector: {}}] admits the whole namespace.
  clients: []

storage:
  size: 10Gi
  className: ""

resources:
  requests: {cpu: 500m, memory: 512Mi}
  limits: {memory: 512Mi}
priorityClassName: ""
nodeSelector: {}
tolerations: []

# The identity that manages the store, such as admin. TLS requires it. It turns access control on as soon as tls.required is true,
# unless the store has access rules already.
administrator: ""

# TLS takes its files from the Secret NAME-tls.
tls:
  enabled: false
  # Refuses plaintext. Switch a running store in two upgrades, the first with `false`.
  required: true
  # The Secret's keys. A file from `ordinal cert` has all three parts, so leave the other two empty.
  certificate: tls.crt
  key: tls.key
  authority: ca.crt

# The backup takes the files backup.key and credentials from the Secret NAME-backup, which it mounts at /secrets.
backup:
  # Such as s3://BUCKET/ordinal. Without it, there is no backup.
  destination: ""
  # Such as https://s3.example.com.
  endpoint: ""
  # The bucket's region, if it is not us-east-1.
  region: ""
  # Further options of `ordinal backup save`. Without --keep, nothing is pruned.
  # With TLS, add the administrator's certificate to the Secret, and --tls-cert /secrets/FILE here.
  options: --keep 7d
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}
