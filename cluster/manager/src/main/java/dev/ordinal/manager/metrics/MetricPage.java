package dev.ordinal.manager.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.math.BigDecimal;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The values of one scrape. Each has a new registry, so a series ends with its subject. */
public final class MetricPage {
  /** Micrometer writes {@code 1.0} and {@code 1.0E7}. Scripts expect integers. */
  private static final Pattern VALUE = Pattern.compile("(?md)(?<= )\\d+\\.\\d+(E\\d+)?$");

  private final PrometheusMeterRegistry registry;
  private final Tags tags;

  private MetricPage(PrometheusMeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
  }

  /** Returns what {@code writer} adds, in the text format of Prometheus. */
  static String text(Consumer<MetricPage> writer) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try {
      writer.accept(new MetricPage(registry, Tags.empty()));
      return VALUE
          .matcher(registry.scrape())
          .replaceAll(value -> new BigDecimal(value.group()).stripTrailingZeros().toPlainString());
    } finally {
      registry.close();
    }
  }

  /** The same page, for values with a further label. */
  public MetricPage with(String label, String value) {
    return new MetricPage(registry, tags.and(label, value));
  }

  /** Adds {@code ordinal_NAME}. */
  public void gauge(String name, Number value, String help) {
    Gauge.builder("ordinal_" + name, () -> value).tags(tags).description(help).register(registry);
  }

  /** Adds {@code ordinal_NAME_total}. */
  public void counter(String name, long value, String help) {
    Counter.builder("ordinal_" + name)
        .tags(tags)
        .description(help)
        .register(registry)
        .increment((double) value);
  }
}
