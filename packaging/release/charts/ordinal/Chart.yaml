apiVersion: v2
# The image is called ordinal, and an OCI registry cannot hold both under one name and tag.
name: ordinal-store
description: A store of three replicas, with volumes, TLS and a continuous backup
version: 0.10.0-SNAPSHOT
appVersion: 0.10.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
