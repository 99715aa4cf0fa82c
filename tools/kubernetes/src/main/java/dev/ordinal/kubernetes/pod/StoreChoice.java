package dev.ordinal.kubernetes.pod;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a pod from admitting once its Deployment names another store. An upgrade or a rollback
 * starts the pods of the new store while those of the old one still run.
 */
final class StoreChoice {
  /** Has the value {@code store.addresses} of the chart. */
  private static final String ANNOTATION = "ordinal.dev/store";

  /** A new pod needs longer than this to become ready. */
  private static final Duration ROUND = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Release release;
  private final String own;
  private final Chore rounds = new Chore("check which store is chosen", ROUND, this::round);
  private volatile String chosen;

  /** {@code addresses} is empty if the pod holds a replica itself. */
  StoreChoice(KubernetesClient client, Release release, List<String> addresses) {
    this.client = client;
    this.release = release;
    this.own = String.join(",", addresses);
    this.chosen = own;
  }

  void start() {
    rounds.start();
  }

  Optional<String> problem() {
    String now = chosen;
    return now.equals(own)
        ? Optional.empty()
        : Optional.of(
            "it uses %s, but its Deployment has changed to %s, so it waits to be replaced"
                .formatted(describe(own), describe(now)));
  }

  private static String describe(String addresses) {
    return addresses.isEmpty() ? "the pods' own store" : "the store at " + addresses;
  }

  private void round() {
    Deployment deployment =
        client.apps().deployments().inNamespace(release.namespace()).withName(release.name()).get();
    if (deployment != null) {
      String value = deployment.getMetadata().getAnnotations().getOrDefault(ANNOTATION, own);
      // Like the parser of --addresses, this ignores commas at the end.
      chosen = value.replaceFirst(",+$", "");
    }
  }
}
