# Applied beside ordinal.yaml, this gives its store TLS and access control. First make the certificates, where `ordinal` is:
#
#   ./ordinal cert ordinal$(printf ",ordinal-%d.ordinal-peers.NAMESPACE.svc" 0 1 2) --client admin
#   kubectl create secret generic ordinal-tls --from-file=replica.pem=certs/ordinal.pem
#   kubectl apply -f tls.yaml -f ordinal.yaml
#
# Clients use certificates as certs/admin.pem. A store that runs already is switched in two steps, each ended by `kubectl rollout
# restart statefulset/ordinal`: the first without --require-tls and `administrator`, the second when all clients have a certificate.
#
# Generated from the chart ordinal.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ordinal-tls
data:
  options: --tls-cert /certs/replica.pem --require-tls
  administrator: "admin"
