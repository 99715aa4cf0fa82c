package dev.ordinal.kubernetes.pod;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a pod from admitting once its Deployment names another store. An upgrade or a rollback
 * starts the pods of the new store while those of the old one still run.
 */
final class StoreChoice {
  /** Has the value {@code store.addresses} of the chart. */
  private static final String ADDRESSES = "ordinal.dev/store";

  /** Has the value {@code store.prefix}. */
  private static final String PREFIX = "ordinal.dev/prefix";

  /** A new pod needs longer than this to become ready. */
  private static final Duration ROUND = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Release release;
  private final Choice own;
  private final Chore rounds = new Chore("check which store is chosen", ROUND, this::round);
  private volatile Choice chosen;

  private record Choice(String addresses, String prefix) {
    String describe() {
      return addresses.isEmpty()
          ? "the pods' own store"
          : "the prefix %s of the store at %s".formatted(prefix, addresses);
    }
  }

  /** {@code addresses} is empty if the pod holds a replica itself. */
  StoreChoice(KubernetesClient client, Release release, List<String> addresses, String prefix) {
    this.client = client;
    this.release = release;
    this.own = new Choice(String.join(",", addresses), prefix);
    this.chosen = own;
  }

  void start() {
    rounds.start();
  }

  Optional<String> problem() {
    Choice now = chosen;
    return now.equals(own)
        ? Optional.empty()
        : Optional.of(
            "it uses %s, but its Deployment has changed to %s, so it waits to be replaced"
                .formatted(own.describe(), now.describe()));
  }

  private void round() {
    Deployment deployment =
        client.apps().deployments().inNamespace(release.namespace()).withName(release.name()).get();
    if (deployment != null) {
      Map<String, String> values = deployment.getMetadata().getAnnotations();
      String addresses = values.getOrDefault(ADDRESSES, own.addresses());
      // Like the parser of --addresses, this ignores commas at the end.
      chosen =
          new Choice(addresses.replaceFirst(",+$", ""), values.getOrDefault(PREFIX, own.prefix()));
    }
  }
}
