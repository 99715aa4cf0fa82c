package dev.ordinal.server.metrics;

import dev.ordinal.server.etcd.EtcdPort;
import dev.ordinal.server.etcd.watch.WatchFigures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** The metrics of the port for etcd's API. */
final class EtcdMeters {
  private EtcdMeters() {}

  static void register(MeterRegistry registry, EtcdPort port) {
    port.calls()
        .forEach((method, count) ->
            FunctionCounter.builder("ordinal.etcd.calls", port, _ -> (double) count.getAsLong())
                .description("Calls of etcd's API, over gRPC and JSON")
                .tag("method", method)
                .register(registry));
    port.failures()
        .forEach((code, count) ->
            FunctionCounter.builder("ordinal.etcd.failures", port, _ -> (double) count.getAsLong())
                .description("Calls of etcd's API that ended with an error, by gRPC code")
                .tag("code", code)
                .register(registry));
    Gauge.builder("ordinal.etcd.lock.waiters", port, EtcdPort::waiting)
        .description("Calls of etcd's API that wait for a lock or an election, or observe one")
        .register(registry);
    registerWatches(registry, port.watches());
  }

  private static void registerWatches(MeterRegistry registry, WatchFigures figures) {
    Gauge.builder("ordinal.etcd.watch.streams", figures, WatchFigures::streams)
        .description("Open streams of etcd's Watch service")
        .register(registry);
    Gauge.builder("ordinal.etcd.watch.watchers", figures, WatchFigures::watches)
        .description("Watches on these streams; a replica allows 100,000")
        .register(registry);
    Gauge.builder("ordinal.etcd.watch.blocked", figures, WatchFigures::blocked)
        .description("Watch streams whose next message waits until the client reads")
        .register(registry);
    FunctionCounter.builder("ordinal.etcd.watch.events", figures, WatchFigures::events)
        .description("Events that were sent to watches")
        .register(registry);
    FunctionCounter.builder("ordinal.etcd.watch.compacted", figures, WatchFigures::compacted)
        .description("Watches that were ended because their next revision was gone or too large")
        .register(registry);
  }
}
