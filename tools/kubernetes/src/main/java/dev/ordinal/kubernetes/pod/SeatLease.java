package dev.ordinal.kubernetes.pod;

import dev.ordinal.kubernetes.pod.seats.Seating;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/** The {@link Seating}, in an annotation of a Lease. Its holder shows people the epoch. */
record SeatLease(KubernetesClient client, Release release) {
  private static final String ANNOTATION = "ordinal.dev/seating";

  /** Three pods write this Lease, each about once in a round. */
  private static final int ATTEMPTS_MAX = 5;

  /** Applies {@code change} to the current seating, and again after each conflict. */
  void update(UnaryOperator<Seating> change) {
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

  private void tryUpdate(UnaryOperator<Seating> change) {
    var leases = client.leases().inNamespace(release.namespace());
    Lease lease = leases.withName(release.name()).get();
    if (lease == null) {
      throw new IllegalStateException(release.lacks("Lease", release.name()));
    }
    String text = lease.getMetadata().getAnnotations().get(ANNOTATION);
    Seating read =
        text == null ? Seating.EMPTY : JsonMapper.shared().readValue(text, Seating.class);
    Seating next = change.apply(read);
    if (!next.equals(read)) {
      // It keeps the resource version that was read.
      Lease changed =
          new LeaseBuilder(lease)
              .editMetadata()
              .addToAnnotations(ANNOTATION, JsonMapper.shared().writeValueAsString(next))
              .endMetadata()
              .editOrNewSpec()
              .withHolderIdentity(next.epoch())
              .endSpec()
              .build();
      Lease _ = leases.resource(changed).update();
    }
  }
}
