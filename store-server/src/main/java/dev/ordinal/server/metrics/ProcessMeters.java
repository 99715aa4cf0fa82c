package dev.ordinal.server.metrics;

import dev.ordinal.server.process.StandardError;
import dev.ordinal.server.status.ProcessFigures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;

/** The process and its JVM, as Micrometer's own binders name them. */
final class ProcessMeters implements AutoCloseable {
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private final ProcessorTimes processor = new ProcessorTimes();

  ProcessMeters(MeterRegistry registry) {
    // Exists with some collectors only.
    registry.config().meterFilter(MeterFilter.denyNameStartsWith("jvm.gc.concurrent"));
    collections.bindTo(registry);
    processor.register(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    Gauge.builder("process.resident.memory", ProcessFigures::residentBytes)
        .baseUnit("bytes")
        .description("Resident memory of the process")
        .register(registry);
    FunctionCounter.builder("process.log.dropped", this, _ -> (double) StandardError.droppedLines())
        .baseUnit("lines")
        .description("Lines that were not logged, because nothing read standard error")
        .register(registry);
  }

  /** Call before each scrape. */
  void refresh() {
    processor.refresh();
  }

  /** Stops listening to the garbage collector. */
  @Override
  public void close() {
    collections.close();
  }
}
