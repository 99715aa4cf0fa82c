apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ include "webhook.clusterName" . }}
webhooks:
  - name: capacity.ordinal.dev
    admissionReviewVersions: [v1]
    sideEffects: NoneOnDryRun
    failurePolicy: {{ .Values.failurePolicy }}
    timeoutSeconds: 10
    clientConfig:
      service: {namespace: {{ toYaml .Release.Namespace }}, name: {{ include "webhook.name" . }}{{ with .Values.certificate.mounted.token }}, path: /{{ . }}{{ end }}}
      {{- with .Values.certificate.mounted.caBundle }}
      caBundle: {{ . }}
      {{- end }}
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods, pods/binding, bindings]
      {{- if .Values.checkResizes }}
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [pods/resize]
      {{- end }}
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [resourceclaims/status]
    # List every namespace that the webhook and the store need in order to start. A binding has no labels, so labels of
    # pods cannot exempt them.
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: {{ concat (list .Release.Namespace "kube-system") .Values.exemptNamespaces | uniq | toJson }}}
    matchConditions:
      # Pods without a node, and static pods, can be created while the webhook is down.
      - name: takes-capacity
        expression: >-
          request.kind.kind != 'Pod' || request.operation != 'CREATE' || (has(object.spec.nodeName) &&
          !(has(object.metadata.annotations) && 'kubernetes.io/config.mirror' in object.metadata.annotations))
      # Claims can be reserved and freed while it is down.
      - name: allocates
        expression: >-
          request.kind.kind != 'ResourceClaim' || (has(object.status) && has(object.status.allocation) &&
          !(has(oldObject.status) && has(oldObject.status.allocation)))
      # This object outlives the webhook's namespace, but the Role with this right does not.
      - name: is-installed
        expression: >-
          authorizer.serviceAccount('{{ .Release.Namespace }}', '{{ include "webhook.name" . }}').group('ordinal.dev').resource('reviews')
          .namespace('{{ .Release.Namespace }}').check('answer').allowed()
      # No copy can be ready once its ClusterRole is gone.
      - name: can-read
        expression: >-
          authorizer.serviceAccount('{{ .Release.Namespace }}', '{{ include "webhook.name" . }}').group('').resource('pods').check('list').allowed()
