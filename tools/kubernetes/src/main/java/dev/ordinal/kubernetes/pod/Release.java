package dev.ordinal.kubernetes.pod;

/** An installation of the chart, after which its objects are named. */
record Release(String namespace, String name) {
  /** The name that the API server dials. It is also the identity of each pod in the store. */
  String host() {
    return "%s.%s.svc".formatted(name, namespace);
  }

  String authoritySecret() {
    return name + "-authority";
  }

  String seating() {
    return name + "-seating";
  }

  /** Unique across namespaces, by the rule of the chart's {@code webhook.clusterName}. */
  String registration() {
    return namespace.equals("ordinal") ? name : name + "." + namespace;
  }

  String lacks(String kind, String object) {
    return "the %s %s/%s does not exist; 'helm upgrade' creates it again"
        .formatted(kind, namespace, object);
  }
}
