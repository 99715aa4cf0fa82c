package dev.ordinal.kubernetes.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Tells the API server from other callers, by a path that only readers of the registration know. An
 * API server shows no certificate by default, and no network policy can name it in every cluster.
 */
final class SecretPath {
  private static final Duration ROUND = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Release release;
  private final Chore rounds = new Chore("read its registration", ROUND, this::round);
  private volatile Optional<String> path = Optional.empty();
  private volatile boolean hasRead;

  SecretPath(KubernetesClient client, Release release) {
    this.client = client;
    this.release = release;
  }

  void start() {
    rounds.start();
  }

  boolean matches(String requested) {
    return path.filter(own -> MessageDigest.isEqual(own.getBytes(UTF_8), requested.getBytes(UTF_8)))
        .isPresent();
  }

  /** Why this pod would turn the API server away, if it would. */
  Optional<String> problem() {
    return hasRead
        ? Optional.empty()
        : rounds.failure().or(() -> Optional.of("it has not read its registration yet"));
  }

  /** An operator may have deleted the registration, to switch the webhook off. */
  private void round() {
    var all = client.admissionRegistration().v1().validatingWebhookConfigurations();
    var registration = all.withName(release.registration());
    var found = registration.get();
    if (found != null) {
      WebhookClientConfig config = found.getWebhooks().getFirst().getClientConfig();
      String published =
          config.getService() == null
              ? URI.create(config.getUrl()).getPath()
              : Objects.requireNonNullElse(config.getService().getPath(), "");
      // A UID is random, and the same for pods that race to publish it.
      String wanted = published.length() > 1 ? published : "/" + found.getMetadata().getUid();
      path = Optional.of(wanted);
      if (!wanted.equals(published)) {
        var _ = registration.patch(PatchContext.of(PatchType.JSON), patch(config, wanted));
      }
    }
    hasRead = true;
  }

  private static String patch(WebhookClientConfig config, String path) {
    String patch =
        """
        [{"op": "add", "path": "/webhooks/0/clientConfig/%s", "value": "%s"}]\
        """;
    return config.getService() == null
        ? patch.formatted("url", URI.create(config.getUrl()).resolve(path))
        : patch.formatted("service/path", path);
  }
}
