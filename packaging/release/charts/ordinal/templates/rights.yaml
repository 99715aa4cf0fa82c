{{- $name := include "ordinal.name" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-replica
---
# The pods create this ConfigMap, and record in it which nodes have started. It is not part of the release, so it outlasts every
# upgrade, rollback and sync.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-replica
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-founding]
    verbs: [get, create, patch, update]
  # A StatefulSet that is older than its account has run without that record, so its pods only join.
  - apiGroups: ["", apps]
    resources: [serviceaccounts, statefulsets]
    resourceNames: [{{ $name }}, {{ $name }}-replica]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-replica
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-replica}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-replica}
