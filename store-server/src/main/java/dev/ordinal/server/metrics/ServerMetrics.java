package dev.ordinal.server.metrics;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.server.etcd.EtcdPort;
import dev.ordinal.server.etcd.watch.plan.WatchSet;
import dev.ordinal.server.forward.WriteFigures;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.replica.AppliedSlot;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.place.PlacerHost;
import dev.ordinal.server.rpc.subscribe.PoolFeed;
import dev.ordinal.server.status.ReplicaFacts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * All metrics of a server; {@code docs/reference/metrics.md} lists them. Counters and gauges are
 * read from their owners at scrape time. Histograms are recorded once per log write or slot.
 */
public final class ServerMetrics implements AutoCloseable {
  /** Histogram buckets from 100 microseconds to 250 milliseconds, three per decade. */
  private static final Duration[] BUCKETS =
      LongStream.of(100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000)
          .mapToObj(micros -> Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(micros)))
          .toArray(Duration[]::new);

  private static final double[] COMMANDS = {1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024};
  private static final double[] BYTES = {256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576};

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ProcessMeters process = new ProcessMeters(registry);
  private final Timer writes =
      timer("ordinal.log.write", "Duration of one log write, including its sync");
  private final Timer applies = timer("ordinal.slot.apply", "Time to apply one slot");
  private final Timer commits =
      timer(
          "ordinal.slot.commit",
          "Time from the proposal of a slot's first command to its outcomes");
  private final DistributionSummary commands =
      summary("ordinal.slot.commands", "Commands in a slot", COMMANDS);
  private final DistributionSummary bytes =
      summary("ordinal.slot.payload.bytes", "Encoded size of the commands in a slot", BYTES);

  private volatile @Nullable ReplicaMeters serving;

  private volatile boolean stopping;

  private DistributionSummary summary(String name, String what, double[] buckets) {
    var summary = DistributionSummary.builder(name).description(what);
    return summary.serviceLevelObjectives(buckets).register(registry);
  }

  private Timer timer(String name, String what) {
    return Timer.builder(name).description(what).serviceLevelObjectives(BUCKETS).register(registry);
  }

  /** {@code log}, with its writes measured. */
  public LogStore timed(LogStore log) {
    return new TimedLog(log, writes);
  }

  /** Shows how long the certificate for {@code use} is still valid; NaN if there is none. */
  public void certificate(String use, Encryption encryption) {
    Gauge.builder("ordinal.certificate.remaining", encryption, ServerMetrics::remainingSeconds)
        .baseUnit("seconds")
        .description("Time until the first certificate of the TLS chain or its CAs expires")
        .tag("use", use)
        .register(registry);
  }

  /** Publishes the TLS handshakes that {@code loops} answer for {@code callers}. */
  public void handshakes(EventLoops loops, Listener.Callers callers) {
    HandshakeMeters.register(registry, callers.toString(), loops.handshakes(callers));
  }

  private static double remainingSeconds(Encryption encryption) {
    return Optional.ofNullable(encryption.credentials())
        .flatMap(TlsCredentials::expiry)
        .map(end -> (double) Duration.between(Instant.now(), end).toSeconds())
        .orElse(Double.NaN);
  }

  /** For the apply thread. */
  public void applied(AppliedSlot slot) {
    applies.record(slot.applyNanos(), TimeUnit.NANOSECONDS);
    if (slot.waitedNanos() != AppliedSlot.NOT_OURS) {
      commits.record(slot.waitedNanos(), TimeUnit.NANOSECONDS);
    }
    commands.record(slot.commands());
    bytes.record(slot.bytes());
  }

  /** For the consensus thread; rare. */
  public void observed(Observation observation) {
    Counter.builder("ordinal.observations")
        .description("Consensus events, such as elections, by kind")
        .tag("kind", kind(observation))
        .register(registry)
        .increment();
  }

  private static String kind(Observation observation) {
    return switch (observation) {
      case Observation.Campaigned _ -> "campaigned";
      case Observation.Elected _ -> "elected";
      case Observation.SteppedDown _ -> "stepped_down";
      case Observation.LeaderChanged _ -> "leader_changed";
      case Observation.TailReplaced _ -> "tail_replaced";
      case Observation.ConfigurationChanged _ -> "configuration_changed";
      case Observation.HandingOver _ -> "handing_over";
      case Observation.Resynced _ -> "resynced";
      case Observation.FellBehind _ -> "fell_behind";
      case Observation.Compacted _ -> "truncated";
      case Observation.OutOfLog _ -> "out_of_log";
    };
  }

  /** Measures {@code replica} too, until {@link #stop}. */
  public synchronized void serve(StoreReplica replica, ReplicaFacts facts, Outbound outbound) {
    serving = new ReplicaMeters(registry, replica, facts, outbound);
    Gauge.builder("ordinal.nodes.waiting", facts.peers(), peers -> peers.applicants().size())
        .description("Connected nodes that get no data until an administrator admits them")
        .register(registry);
  }

  /** Publishes how often the shares of identities had no capacity; {@code counts} is by kind. */
  public void shareRefusals(Map<String, LongSupplier> counts) {
    counts.forEach((kind, count) ->
        FunctionCounter.builder("ordinal.share.refusals", this, _ -> (double) count.getAsLong())
            .description("Requests refused because an identity had used up its share")
            .tag("kind", kind)
            .register(registry));
  }

  /** Where limits are published. */
  public CapacityMeters capacities() {
    return new CapacityMeters(registry);
  }

  /** Publishes the writes that any replica takes, and forwards unless it leads. */
  public void writes(WriteFigures figures) {
    Gauge.builder("ordinal.routed.pending", figures, WriteFigures::pending)
        .description("Writes through etcd's API that this replica has not answered yet")
        .strongReference(true)
        .register(registry);
    Gauge.builder("ordinal.routed.pending.bytes", figures, WriteFigures::pendingBytes)
        .description("Encoded size of the writes through etcd's API that are not answered yet")
        .register(registry);
    for (WriteFigures.Event event : WriteFigures.Event.values()) {
      FunctionCounter.builder("ordinal.routed.events", figures, all -> (double) all.count(event))
          .description("What happened to writes through etcd's API on their way to the leader")
          .tag("kind", event.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  /** Publishes the watches of resource pools. */
  public void poolWatches(PoolFeed feed) {
    Gauge.builder("ordinal.pool.watches", feed, PoolFeed::watches)
        .description("Watches of resource pools that this replica serves")
        .register(registry);
    Gauge.builder("ordinal.pool.watch.bytes", feed, PoolFeed::bytes)
        .description("Estimated heap size of the watched pools")
        .register(registry);
    FunctionCounter.builder("ordinal.pool.watch.fallbacks", feed, PoolFeed::fallbacks)
        .description("Watches that got records, because their pools exceeded the memory for them")
        .register(registry);
  }

  /** Publishes the placer's calls. */
  public void placer(PlacerHost host) {
    PlacerMeters.register(registry, host);
    capacities().capacity("placer_bytes", () -> host.figures().usedRatio());
    capacities().share("placer_bytes", () -> host.figures().fullestShareRatio());
  }

  /** Publishes the calls of etcd's API. */
  public void etcd(EtcdPort port) {
    EtcdMeters.register(registry, port);
    capacities()
        .capacity("watches", () -> (double) port.watches().watches() / WatchSet.WATCHES_MAX);
  }

  /** Must be called before the replica closes. Later scrapes no longer read it. */
  public synchronized void stop() {
    stopping = true;
  }

  /** In Prometheus' text format; null while the replica stops. */
  synchronized @Nullable String scrape() {
    if (stopping) {
      return null;
    }
    process.refresh();
    if (serving != null) {
      serving.refresh();
    }
    return registry.scrape();
  }

  /** Takes no lock, so that a scrape cannot delay it. It is safe after the replica closed. */
  Readiness readiness() {
    if (stopping) {
      return new Readiness(false, "stopping");
    }
    return serving == null
        ? new Readiness(false, "starting: replaying the log")
        : serving.readiness();
  }

  @Override
  public void close() {
    process.close();
    registry.close();
  }
}
