package dev.ordinal.kubernetes.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.certificate.CertificateFolder.Authority;
import dev.ordinal.server.files.Folders;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a pod's certificate files current, and their authority in the webhook's registration. */
final class PodCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(PodCertificates.class);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final String AUTHORITY = "ca.crt";
  private static final String AUTHORITY_KEY = "ca.key";

  private final KubernetesClient client;
  private final Release release;
  private final @Nullable String givenSecret;
  private final Path ownFile;
  private final Path givenFile;
  private final OwnCertificate own;
  private final boolean holdsReplica;
  private final TrustBundle bundle = new TrustBundle();
  private final Chore rounds = new Chore("renew its certificates", ROUND, this::round);
  private final CountDownLatch written = new CountDownLatch(1);
  private String given = "";
  private volatile boolean isTrusted;

  /**
   * @param replicaIp the address of the pod's replica; empty if it holds none
   * @param givenSecret has the certificate for the API server; null uses the pod's own
   */
  PodCertificates(
      KubernetesClient client,
      Release release,
      Optional<String> replicaIp,
      @Nullable String givenSecret,
      Path dir) {
    this.client = client;
    this.release = release;
    this.givenSecret = givenSecret;
    this.ownFile = dir.resolve("own.pem");
    this.givenFile = dir.resolve("given.pem");
    this.own =
        new OwnCertificate(
            ownFile, Stream.concat(Stream.of(release.host()), replicaIp.stream()).toList());
    this.holdsReplica = replicaIp.isPresent();
  }

  /** Waits until the files exist. The log says what is missing. */
  void start() {
    rounds.start();
    Uninterruptibles.awaitUninterruptibly(written);
  }

  TlsSettings forStore() {
    return TlsSettings.of(ownFile);
  }

  TlsSettings forApiServer() {
    return TlsSettings.of(givenSecret == null ? ownFile : givenFile);
  }

  /** Why the API server would refuse this pod's certificate, if it would. */
  Optional<String> problem() {
    return isTrusted
        ? Optional.empty()
        : rounds.failure().or(() -> Optional.of("the registration lacks its authority"));
  }

  private void round() {
    if (givenSecret != null && holdsReplica) {
      String _ = renewOwn();
    }
    String trusted = givenSecret == null ? renewOwn() : copy(givenSecret);
    written.countDown();
    publish(trusted);
  }

  /** Returns the authority. */
  private String renewOwn() {
    Authority authority = authority();
    own.renew(authority, Instant.now());
    return authority.certificate();
  }

  private Authority authority() {
    Secret secret = secret(release.authoritySecret());
    if (secret == null) {
      throw new IllegalStateException(release.lacks("Secret", release.authoritySecret()));
    }
    Authority stored =
        secret.getData().isEmpty()
            ? null
            : new Authority(field(secret, AUTHORITY), field(secret, AUTHORITY_KEY));
    Authority next = OwnCertificate.renewed(stored, Instant.now());
    if (next.equals(stored)) {
      return next;
    }
    Secret changed =
        new SecretBuilder(secret)
            .addToData(AUTHORITY, encode(next.certificate()))
            .addToData(AUTHORITY_KEY, encode(next.key()))
            .build();
    try {
      Secret _ = client.secrets().inNamespace(release.namespace()).resource(changed).update();
      LOG.info("renewed the authority in the Secret {}", release.authoritySecret());
      return next;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      // Another pod was first.
      Secret theirs = client.secrets().inNamespace(release.namespace()).resource(secret).require();
      return new Authority(field(theirs, AUTHORITY), field(theirs, AUTHORITY_KEY));
    }
  }

  /** Returns the authority. Unlike a mounted Secret, this changes in all pods at about once. */
  private String copy(String name) {
    Secret secret = secret(name);
    if (secret == null) {
      throw new IllegalStateException(
          "the Secret %s/%s does not exist yet".formatted(release.namespace(), name));
    }
    String authority = field(secret, AUTHORITY);
    var _ = new Pem(Path.of(name, AUTHORITY), authority).certificates(); // Checks its form.
    String text = field(secret, "tls.key") + "\n" + field(secret, "tls.crt");
    if (!text.equals(given)) {
      try {
        Folders.replaceSecret(givenFile, text);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write " + givenFile, e);
      }
      given = text;
    }
    return authority;
  }

  /** An operator may have deleted the registration, to switch the webhook off. */
  private void publish(String authority) {
    var registration =
        client
            .admissionRegistration()
            .v1()
            .validatingWebhookConfigurations()
            .withName(release.registration());
    var found = registration.get();
    if (found != null) {
      String stored = found.getWebhooks().getFirst().getClientConfig().getCaBundle();
      String published = stored == null ? "" : decode(stored);
      String next = bundle.next(published, authority, Instant.now());
      isTrusted = TrustBundle.trusts(published, authority);
      if (!next.equals(published)) {
        var _ =
            registration.patch(
                PatchContext.of(PatchType.JSON),
                """
                [{"op": "add", "path": "/webhooks/0/clientConfig/caBundle", "value": "%s"}]\
                """
                    .formatted(encode(next)));
      }
    }
    isTrusted = true;
  }

  private @Nullable Secret secret(String name) {
    return client.secrets().inNamespace(release.namespace()).withName(name).get();
  }

  private static String field(Secret secret, String key) {
    String value = secret.getData().get(key);
    if (value == null || value.isEmpty()) {
      throw new IllegalStateException(
          "the Secret %s lacks the key %s".formatted(secret.getMetadata().getName(), key));
    }
    return decode(value);
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), UTF_8);
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
