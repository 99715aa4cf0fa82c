package dev.ordinal.kubernetes.pod;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches the registration off when somebody deletes the release's namespace, Deployment, Service
 * or seating. Otherwise the policy Fail would block pods until the rest is gone too. The
 * registration is in force only while the release's RoleBinding exists, so this deletes that.
 */
final class Removal {
  private static final Logger LOG = LoggerFactory.getLogger(Removal.class);

  /** Well below the 5 s for which a deleted pod keeps running. */
  private static final Duration ROUND = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Release release;
  private final boolean needsSeating;
  private final Chore rounds = new Chore("check that it is still installed", ROUND, this::round);
  private volatile boolean isOff;

  Removal(KubernetesClient client, Release release, boolean needsSeating) {
    this.client = client;
    this.release = release;
    this.needsSeating = needsSeating;
  }

  void start() {
    rounds.start();
  }

  /** Why the API server no longer asks the webhook, if it does not. */
  Optional<String> problem() {
    return isOff
        ? Optional.of("it is switched off: " + release.lacks("RoleBinding", release.name()))
        : Optional.empty();
  }

  private void round() {
    try {
      Optional<String> deleted = deletedKind();
      // An upgrade that repairs the release creates the RoleBinding before the rest.
      if (deleted.isPresent() && !isOff) {
        LOG.warn("its {} is deleted, so it switches the registration off", deleted.get());
        var bindings = client.rbac().roleBindings().inNamespace(release.namespace());
        var _ = bindings.withName(release.name()).delete();
      }
      isOff = deleted.isPresent();
    } catch (KubernetesClientException e) {
      isOff |= e.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
      throw e;
    }
  }

  private Optional<String> deletedKind() {
    String namespace = release.namespace();
    String name = release.name();
    if (isDeleted(client.namespaces().withName(namespace).get())) {
      return Optional.of("namespace");
    }
    if (isDeleted(client.apps().deployments().inNamespace(namespace).withName(name).get())) {
      return Optional.of("Deployment");
    }
    if (isDeleted(client.services().inNamespace(namespace).withName(name).get())) {
      return Optional.of("Service");
    }
    return needsSeating
            && isDeleted(
                client.configMaps().inNamespace(namespace).withName(release.seating()).get())
        ? Optional.of("ConfigMap")
        : Optional.empty();
  }

  private static boolean isDeleted(@Nullable HasMetadata object) {
    return object == null || object.isMarkedForDeletion();
  }
}
