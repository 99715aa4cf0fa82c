{{- $name := include "ordinal.name" . }}
{{- /* `--reuse-values` brings no defaults. A release that has never had the value keeps the clients that could use it so far. */}}
{{- $earlier := .Values.domain | empty | ternary "podSelector" "namespaceSelector" }}
{{- $policy := .Values.networkPolicy | default (dict "clients" (list (dict $earlier dict))) }}
{{- if dig "enabled" true $policy -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
spec:
  podSelector:
    matchLabels: {app: {{ $name }}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: {{ $name }}}}
    # Clients. The second port is for etcd's API, if it is on.
    - ports: [{port: 7001}, {port: 2379}]
      from:
        - podSelector: {matchLabels: {ordinal.dev/client: "true"}}
        {{- range $policy.clients }}
        - {{ toJson . }}
        {{- end }}
    # Metrics and probes.
    - ports: [{port: 7201}]
{{- end }}
