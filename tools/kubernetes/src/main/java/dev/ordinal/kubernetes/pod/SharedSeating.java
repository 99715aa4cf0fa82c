package dev.ordinal.kubernetes.pod;

import dev.ordinal.kubernetes.pod.seats.Seating;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/** The {@link Seating}, as JSON in a ConfigMap. Argo CD would never create a Lease. */
record SharedSeating(KubernetesClient client, Release release) {
  private static final String KEY = "seating";

  /** Applies {@code change} to the current seating, and again after each conflict. */
  void update(UnaryOperator<Seating> change) {
    new SharedMap(client, release.namespace(), release.seating())
        .update(data -> {
          String text = data.get(KEY);
          Seating read =
              text == null ? Seating.EMPTY : JsonMapper.shared().readValue(text, Seating.class);
          Seating next = change.apply(read);
          return next.equals(read)
              ? data
              : Map.of(KEY, JsonMapper.shared().writeValueAsString(next));
        });
  }
}
