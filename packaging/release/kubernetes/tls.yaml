# Applied beside ordinal.yaml, this gives its store TLS. First make the certificates, where `ordinal` is:
#
#   ./ordinal cert ordinal,ordinal-0.ordinal-peers,ordinal-1.ordinal-peers,ordinal-2.ordinal-peers --client admin
#   kubectl create secret generic ordinal-tls --from-file=replica.pem=certs/ordinal.pem
#   kubectl apply -f tls.yaml -f ordinal.yaml
#
# Clients use certificates as certs/admin.pem. A store that runs already is switched in two steps, each ended by `kubectl rollout
# restart statefulset/ordinal`: the first without --require-tls, the second when all clients have a certificate.
#
# Generated from the chart ordinal.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ordinal-tls
data:
  options: --tls-cert /certs/replica.pem --require-tls
