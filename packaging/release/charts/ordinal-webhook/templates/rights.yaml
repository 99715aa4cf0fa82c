{{- $name := include "webhook.name" . }}
{{- $clusterName := include "webhook.clusterName" . }}
{{- $manages := not .Values.certificate.mounted.file -}}
apiVersion: v1
kind: ServiceAccount
{{ include "webhook.metadata" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterName }}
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
    resourceNames: [{{ $clusterName }}]
    verbs: [get{{ if $manages }}, patch{{ end }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterName }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $clusterName }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ toYaml .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "webhook.metadata" . }}
rules:
  # The registration is in force only while this right exists.
  - apiGroups: [ordinal.dev]
    resources: [reviews]
    verbs: [answer]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [{{ $name }}]
    verbs: [get]
  {{- if $manages }}
  # The pods give up that right when a part of the release is deleted.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [{{ toYaml .Release.Namespace }}]
    verbs: [get]
  - apiGroups: [""]
    resources: [services]
    resourceNames: [{{ $name }}]
    verbs: [get]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [{{ $name }}]
    verbs: [delete]
  {{- if include "webhook.hasAuthority" . }}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}-authority]
    verbs: [get, update]
  {{- end }}
  {{- with .Values.certificate.secretName }}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ . }}]
    verbs: [get]
  {{- end }}
  {{- end }}
  {{- if not .Values.store.addresses }}
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-seating]
    verbs: [get, update]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "webhook.metadata" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ toYaml .Release.Namespace }}}
