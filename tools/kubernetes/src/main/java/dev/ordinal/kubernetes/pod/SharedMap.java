package dev.ordinal.kubernetes.pod;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The data of a ConfigMap that three pods change by compare-and-swap. */
record SharedMap(KubernetesClient client, String namespace, String name) {
  private static final int ATTEMPTS_MAX = 5;

  /** Keeps the data if it exists. Unlike a plain creation, this needs a right to one name only. */
  void create() {
    ConfigMap empty = new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
    ConfigMap _ = maps().resource(empty).fieldManager("ordinal-create").serverSideApply();
  }

  /** Applies {@code change} to the current data, and again after each conflict. */
  void update(UnaryOperator<Map<String, String>> change) {
    for (int attempt = 1; ; attempt++) {
      try {
        tryUpdate(change);
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  Map<String, String> read() {
    return get().getData();
  }

  private void tryUpdate(UnaryOperator<Map<String, String>> change) {
    ConfigMap read = get();
    Map<String, String> next = change.apply(read.getData());
    if (!next.equals(read.getData())) {
      // It keeps the resource version that was read.
      ConfigMap _ = maps().resource(new ConfigMapBuilder(read).withData(next).build()).update();
    }
  }

  private ConfigMap get() {
    ConfigMap found = maps().withName(name).get();
    if (found == null) {
      throw new IllegalStateException(
          "the ConfigMap %s/%s does not exist".formatted(namespace, name));
    }
    return found;
  }

  private NonNamespaceOperation<ConfigMap, ?, Resource<ConfigMap>> maps() {
    return client.configMaps().inNamespace(namespace);
  }
}
