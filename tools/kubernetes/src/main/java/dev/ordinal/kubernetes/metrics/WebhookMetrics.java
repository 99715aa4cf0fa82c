package dev.ordinal.kubernetes.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The metrics of one copy, in Prometheus' text format. */
public final class WebhookMetrics {
  private static final String PREFIX = "ordinal.webhook.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /** Returns what records the nanoseconds of a review with this result. */
  public LongConsumer reviews(String result) {
    Timer timer =
        Timer.builder(PREFIX + "reviews")
            .description("Requests of the API server")
            .tag("result", result)
            .register(registry);
    return nanos -> timer.record(Duration.ofNanos(nanos));
  }

  /** Returns what counts an event. */
  public Runnable counter(String name, String description) {
    return Counter.builder(PREFIX + name).description(description).register(registry)::increment;
  }

  public void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(description).register(registry);
  }

  public String scrape() {
    return registry.scrape();
  }
}
