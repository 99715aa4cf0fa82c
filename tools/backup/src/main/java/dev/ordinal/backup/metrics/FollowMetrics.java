package dev.ordinal.backup.metrics;

import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The metrics of a following backup, in Prometheus' text format. */
public final class FollowMetrics implements AutoCloseable {
  private static final String PREFIX = "ordinal.archive.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private final Counter bases = counter("bases", "Bases that this process has saved");
  private final Counter failures = counter("failures", "Attempts that failed and are retried");
  private final Counter gaps = counter("gaps", "Times that the journal could not be continued");

  private volatile JournalHead head = JournalHead.NONE;
  private volatile long objects;
  private volatile long bytes;
  private volatile int problems;
  private @Nullable HttpListener server;

  public FollowMetrics() {
    gauge("order", "The last order ID in the backup", () -> head.order());
    gauge(
        "complete.timestamp.seconds",
        "The backup has every commit that was acknowledged before this time",
        () -> head.timeMillis() / 1000.0);
    gauge("objects", "Objects at the destination", () -> objects);
    gauge("size.bytes", "Their size", () -> bytes);
    gauge("problems", "Lost and damaged pieces at the destination", () -> problems);
  }

  private Counter counter(String name, String description) {
    return Counter.builder(PREFIX + name).description(description).register(registry);
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(description).register(registry);
  }

  /** Serves {@code /metrics} until this is closed. */
  public void serve(InetSocketAddress address) throws IOException {
    try {
      server =
          HttpListener.startPlaintext(
              address,
              HttpLimits.METRICS,
              workers -> () -> new ScrapeHandler(registry::scrape, workers));
    } catch (ListenFailure e) {
      throw e.getCause() instanceof IOException cause
          ? cause
          : new IOException("cannot listen at %s; check the host name".formatted(address), e);
    }
  }

  public void reached(JournalHead durable) {
    head = durable;
  }

  public void measured(long objects, long bytes, int problems) {
    this.problems = problems;
    this.objects = objects;
    this.bytes = bytes;
  }

  public void saved() {
    bases.increment();
  }

  public void failed() {
    failures.increment();
  }

  public void gap() {
    gaps.increment();
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
    registry.close();
  }
}
