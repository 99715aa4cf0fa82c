# The image that you have built. It is required, and your nodes must be able to pull it. Without a tag, it gets the chart's version.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []
# The name of its objects, here called NAME. By default, the release's name; in a parent chart, RELEASE-ordinal-webhook.
fullnameOverride: ""

# What happens while no copy is ready: `Ignore` binds pods unchecked, and `Fail` leaves them pending.
failurePolicy: Ignore
# Admits every pod, and only counts and logs those that it would refuse.
reportOnly: false
# The labels of the nodes that schedulers share. By default, all nodes are checked. Quote `true` and numbers, or use --set-string.
sharedNodes: {}
# With `false`, the webhook is not asked when a pod grows in place, so a resize can race with a binding.
checkResizes: true
# Their pods are never checked, nor are those of kube-system and the release's namespace. With `Fail`, list all that the webhook needs in
# order to start, such as that of your network plugin.
exemptNamespaces: []
# How long an admitted request keeps its capacity if it does not take effect. A new store also waits this long.
# The API server gives up after 34 s, so with less a slow request can overbook a node.
hold: 40s

# By default, the pods make and renew their own certificates.
certificate:
  # A Secret that has tls.crt, tls.key and ca.crt for the name NAME.NAMESPACE.svc. The pods follow its changes.
  secretName: ""
  # With an existing store, the pods can do without the right to change anything in Kubernetes. They then mount that Secret.
  # They cannot switch the registration off, so delete that first.
  mounted:
    # The Secret's one key that has both the certificate and its private key.
    file: ""
    # The certificate's authority, in base64.
    caBundle: ""
    # A secret by which the pods recognize the API server, from `openssl rand -hex 16`.
    token: ""

# By default, each of three pods holds a replica of the webhook's own store.
store:
  # The replicas of an existing store, such as ordinal:7001.
  addresses: ""
  # Its keys in that store. Each Kubernetes cluster needs its own prefix.
  prefix: kubernetes/
  # The number of pods with an existing store.
  copies: 2
  # If that store has TLS, a Secret with the webhook's certificate as a client.
  secretName: ""
  # The Secret's keys. A file from `ordinal cert` has all three parts, so leave the other two empty.
  certificate: tls.crt
  key: tls.key
  authority: ca.crt

resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 1536Mi}
# Further flags for Java, such as -Xmx2g.
javaOptions: ""
# In a full cluster, the pods displace others. An upgrade needs capacity for two more.
priorityClassName: system-cluster-critical
nodeSelector: {}
# Kubernetes would wait five minutes before it replaces the pod of a lost node.
tolerations:
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 20}

# A PodMonitor and the alerts, for the Prometheus Operator.
monitoring:
  enabled: false
  # The labels by which your Prometheus selects them.
  labels: {}
