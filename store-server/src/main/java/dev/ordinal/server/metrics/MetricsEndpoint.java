package dev.ordinal.server.metrics;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.server.net.HostPort;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /health} and {@code /ready} over HTTP, read-only. Only {@code
 * /metrics} can require TLS: supervisors probe without certificates, and probes reveal no secret.
 *
 * <p>Probes are answered on the event loop, so scrapes do not delay them. At the connection limit
 * the one that has waited longest is closed, so a probe always gets one. A scrape is 20 kB; the
 * first hundred let an idle process grow from 160 to 180 MiB.
 */
public final class MetricsEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);

  private final ExecutorService scrapes =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("scrapes").daemon().factory());
  private final HostPort address;
  private final HttpListener listener;

  /** Throws {@link ListenFailure} if {@code wanted} cannot be listened on. */
  public MetricsEndpoint(HostPort wanted, Encryption encryption, ServerMetrics metrics) {
    HttpTls optionalTls =
        HttpTls.withNativeHandshakes(new Encryption(encryption.credentials(), false));
    try {
      this.listener =
          HttpListener.start(
              wanted.socketAddress(),
              optionalTls::guard,
              HttpLimits.METRICS,
              _ -> () -> new MetricsHandler(metrics, scrapes, encryption.required()));
    } catch (ListenFailure e) {
      scrapes.shutdownNow();
      throw wanted.listenFailure("metrics", e);
    }
    this.address = wanted.withPort(listener.port());
    LOG.info("listening on {} for metrics", address);
  }

  /** The bound address, with the actual port. */
  public HostPort address() {
    return address;
  }

  @Override
  public void close() {
    listener.close();
    scrapes.shutdownNow();
  }
}
