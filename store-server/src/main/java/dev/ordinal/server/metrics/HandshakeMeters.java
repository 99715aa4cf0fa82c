package dev.ordinal.server.metrics;

import dev.ordinal.server.net.Handshakes;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/** The TLS handshakes that a replica answers. */
final class HandshakeMeters {
  private HandshakeMeters() {}

  static void register(MeterRegistry registry, String use, Handshakes handshakes) {
    Gauge.builder("ordinal.tls.handshakes.waiting", handshakes, Handshakes::waiting)
        .description("TLS handshakes that wait for a thread")
        .tag("use", use)
        .register(registry);
    for (Handshakes.End end : Handshakes.End.values()) {
      FunctionCounter.builder("ordinal.tls.handshakes", handshakes, all -> (double) all.ended(end))
          .description("TLS handshakes of callers, by how they ended")
          .tags("use", use, "result", end.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }
}
