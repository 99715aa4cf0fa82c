package dev.ordinal.server.metrics;

import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.server.rpc.place.PlacerHost;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The metrics of the placer. Its gauges are 0 on a replica that does not lead. */
final class PlacerMeters {
  private PlacerMeters() {}

  static void register(MeterRegistry registry, PlacerHost host) {
    String waiting = "Calls that wait in the placer, by what they lack";
    gauge("ordinal.placer.waiting", waiting, host, Figures::forMachines)
        .tag("lacks", "machine")
        .register(registry);
    gauge("ordinal.placer.waiting", waiting, host, Figures::forShared)
        .tag("lacks", "shared")
        .register(registry);
    gauge(
            "ordinal.placer.reserving",
            "Waiting calls that have a reservation",
            host,
            Figures::reserving)
        .register(registry);
    gauge(
            "ordinal.placer.longest.wait.seconds",
            "How long the oldest call that is next in its line has waited",
            host,
            figures -> figures.longestWaitMillis() / 1000.0)
        .register(registry);
    gauge(
            "ordinal.placer.bytes",
            "Estimated heap size of the placer's pools, indexes and calls",
            host,
            Figures::bytes)
        .register(registry);
    for (Answer.Status status : Answer.Status.values()) {
      FunctionCounter.builder("ordinal.placer.answers", host, each -> (double) each.answers(status))
          .description("Answers of the placer, by status")
          .tag("status", status.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private static Gauge.Builder<PlacerHost> gauge(
      String name, String what, PlacerHost host, ToDoubleFunction<Figures> figure) {
    return Gauge.builder(name, host, each -> figure.applyAsDouble(each.figures()))
        .description(what);
  }
}
