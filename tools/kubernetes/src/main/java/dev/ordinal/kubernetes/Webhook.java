package dev.ordinal.kubernetes;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.kubernetes.metrics.WebhookMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One running copy of the webhook. */
public final class Webhook implements AutoCloseable {
  /** A review has two versions of a pod, each of up to 3 MiB. */
  private static final int REVIEW_BYTES_MAX = 8 << 20;

  private static final int CONNECTIONS_MAX = 1024;

  private final WebhookMetrics metrics = new WebhookMetrics();
  private final KubernetesClient client;
  private final Cluster cluster;
  private final Store store;
  private final Reconciler reconciler;
  private final HttpListener reviews;
  private final HttpListener monitoring;

  /**
   * Opens both ports. Neither the store nor the API server has to be reachable yet.
   *
   * @param certificate what it shows the API server
   * @param store is asked for each new connection
   * @param problem why this copy must not use its store at present, if there is such a reason. It
   *     is asked before and after each admission, and must not block
   * @param isRegistered whether a review with this path comes from the API server
   */
  public static Webhook start(
      WebhookOptions options,
      TlsCredentials certificate,
      Supplier<ClientBuilder> store,
      Supplier<Optional<String>> problem,
      Predicate<String> isRegistered) {
    return new Webhook(options, certificate, store, problem, isRegistered);
  }

  private Webhook(
      WebhookOptions options,
      TlsCredentials certificate,
      Supplier<ClientBuilder> connections,
      Supplier<Optional<String>> problem,
      Predicate<String> isRegistered) {
    // The API server opens a connection for each review that finds none idle.
    HttpTls tls = HttpTls.withNativeHandshakes(new Encryption(certificate, true));
    client = options.connect();
    cluster = new Cluster(client, options.nodeSelector());
    store = new Store(connections, options.prefix(), cluster::uid);
    reconciler = new Reconciler(cluster, store, options.hold(), metrics, problem);
    ServerCertificate validity = new ServerCertificate(certificate, InstantSource.system());
    Readiness readiness =
        new Readiness(List.of(problem, validity::problem, cluster::problem, reconciler::problem));
    metrics.gauge(
        "ready", "1 if this copy admits pods", () -> readiness.problem().isEmpty() ? 1 : 0);
    metrics.gauge(
        "certificate.remaining.seconds",
        "Time until its certificate expires",
        validity::remainingSeconds);
    metrics.gauge("shared.nodes", "Nodes whose pods it checks", cluster::sharedNodes);
    metrics.gauge(
        "waiting.readers",
        "Reviews and corrections that wait for their turn to read the API server",
        cluster::waitingReaders);
    Reviewer reviewer = new Reviewer(cluster, new Admitter(cluster, store, reconciler, readiness));
    Routes routes = new Routes(reviewer, readiness, options.onlyReports(), metrics);
    reviews =
        HttpListener.start(
            options.reviews(),
            tls::guard,
            limits(),
            workers -> () -> routes.reviews(workers, isRegistered));
    monitoring =
        HttpListener.startPlaintext(
            options.monitoring(), HttpLimits.METRICS, workers -> () -> routes.monitoring(workers));
    reconciler.start();
  }

  private static HttpLimits limits() {
    HttpLimits usual = HttpLimits.ofProcess();
    return new HttpLimits(
        Math.min(CONNECTIONS_MAX, usual.connections()),
        usual.heldBytes(),
        REVIEW_BYTES_MAX,
        REVIEW_BYTES_MAX,
        false,
        usual.timeouts());
  }

  /** Drops the connection to the store, and makes a new one. Call it after replacing the store. */
  public void reconnect() {
    store.reconnect();
  }

  @Override
  public void close() {
    monitoring.close();
    reviews.close();
    reconciler.close();
    cluster.close();
    client.close();
    store.close();
  }
}
