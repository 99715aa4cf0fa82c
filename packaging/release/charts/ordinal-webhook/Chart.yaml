apiVersion: v2
name: ordinal-webhook
description: An admission webhook that keeps several schedulers from overbooking nodes
version: 0.10.0-SNAPSHOT
appVersion: 0.10.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
