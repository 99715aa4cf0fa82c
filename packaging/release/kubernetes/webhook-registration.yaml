# Makes the API server ask the webhook of webhook.yaml. Replace the value of caBundle with the output of
# `base64 -w 0 webhook-certs/ca.pem`, and the capitals in `path` with that of `openssl rand -hex 16`. Keep that path secret: by it the
# webhook recognizes the API server. Deleting this object switches the webhook off, so delete it before the rest.
#
# Generated from the chart ordinal-webhook.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: ordinal-webhook
webhooks:
  - name: capacity.ordinal.dev
    admissionReviewVersions: [v1]
    sideEffects: NoneOnDryRun
    failurePolicy: Fail
    timeoutSeconds: 10
    clientConfig:
      service: {namespace: ordinal, name: ordinal-webhook, path: /TOKEN}
      caBundle: CA_BUNDLE
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods, pods/binding, bindings]
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [pods/resize]
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [resourceclaims/status]
    # List every namespace that the webhook and the store need in order to start. A binding has no labels, so labels of
    # pods cannot exempt them.
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["ordinal","kube-system"]}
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
          authorizer.serviceAccount('ordinal', 'ordinal-webhook').group('ordinal.dev').resource('reviews')
          .namespace('ordinal').check('answer').allowed()
      # No copy can be ready once its ClusterRole is gone.
      - name: can-read
        expression: >-
          authorizer.serviceAccount('ordinal', 'ordinal-webhook').group('').resource('pods').check('list').allowed()
