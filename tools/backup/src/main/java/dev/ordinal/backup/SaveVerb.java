package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.metrics.FollowMetrics;
import dev.ordinal.backup.save.BaseSaver;
import dev.ordinal.backup.save.FollowPolicy;
import dev.ordinal.backup.save.FollowingBackup;
import dev.ordinal.backup.save.SourceStore;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal backup save}. */
@Command(
    name = "save",
    description = {
      "Copies a running store at its newest order ID, without pausing its commits.",
      "It needs the right admin on all keys."
    })
final class SaveVerb extends BackupVerb {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOLD_MIN = Duration.ofMinutes(1);
  private static final Duration HOLD_MAX = Duration.ofDays(7);
  private static final int STOP_SECONDS_MAX = 20;

  @Option(
      names = "--follow",
      description = "Go on archiving the journal until stopped. A new run resumes the last one.")
  private boolean follow;

  @Option(
      names = "--base-every",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description = "With --follow: how often to copy the whole store. Default: 1d.")
  private @Nullable Duration baseEvery;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description = "With --follow: how much history to keep, such as 7d. Default: keep all.")
  private @Nullable Duration keep;

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description =
          "With --follow: how long the store keeps changes for a backup that has stopped, from 1m"
              + " to 7d. Default: 1d.")
  private @Nullable Duration hold;

  @Option(
      names = "--listen-metrics",
      paramLabel = "HOST:PORT",
      description = "With --follow: serve /metrics there, over plain HTTP.")
  private @Nullable String metricsAddress;

  @Mixin private final StoreOptions store = new StoreOptions();

  @Within(min = 1, max = 24 * 60 * 60)
  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "How long to wait for an answer of the store (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 10;

  @Override
  int run(Output output) throws IOException, InterruptedException {
    FollowPolicy policy = policy();
    Duration timeout = Duration.ofSeconds(timeoutSeconds);
    try (SourceStore source = new SourceStore(OrdinalClient.builder(store.addresses()), timeout);
        Archive archive = openFor(source.history())) {
      if (follow) {
        follow(source, archive, policy, output);
      } else {
        BaseManifest base =
            new BaseSaver(source, archive, output::progress)
                .save(warning -> output.note("warning: " + warning));
        SaveLog.print(base, archive, output);
      }
    }
    return 0;
  }

  private FollowPolicy policy() {
    if (!follow && Stream.of(baseEvery, keep, hold, metricsAddress).anyMatch(Objects::nonNull)) {
      throw usage(
          "--base-every, --keep, --hold and --listen-metrics need --follow; 'ordinal backup prune'"
              + " deletes old bases");
    }
    Duration held = Objects.requireNonNullElse(hold, DAY);
    if (held.compareTo(HOLD_MIN) < 0 || held.compareTo(HOLD_MAX) > 0) {
      throw usage("--hold must be from 1m to 7d, was %,d s".formatted(held.toSeconds()));
    }
    if (baseEvery != null && baseEvery.toSeconds() == 0) {
      throw usage("--base-every must be at least 1s");
    }
    return new FollowPolicy(
        Objects.requireNonNullElse(baseEvery, DAY), Optional.ofNullable(keep), held);
  }

  private void follow(SourceStore source, Archive archive, FollowPolicy policy, Output output)
      throws IOException, InterruptedException {
    try (FollowMetrics metrics = new FollowMetrics()) {
      if (metricsAddress != null) {
        HostPort address = HostPort.parse(metricsAddress);
        metrics.serve(new InetSocketAddress(address.host(), address.port()));
      }
      SaveLog log = new SaveLog(archive, output, metrics);
      runUntilSignal(new FollowingBackup(source, archive, policy, log), log);
    }
  }

  /** A signal is the normal way to stop: the last changes are written, and the exit code is 0. */
  private static void runUntilSignal(FollowingBackup backup, SaveLog log)
      throws InterruptedException {
    CompletableFuture<Boolean> stoppedCleanly = new CompletableFuture<>();
    Runnable onSignal =
        () -> {
          backup.stop();
          if (stoppedCleanly.completeOnTimeout(false, STOP_SECONDS_MAX, TimeUnit.SECONDS).join()) {
            Runtime.getRuntime().halt(0);
          }
        };
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(onSignal));
    try {
      log.stopped(backup.run());
      stoppedCleanly.complete(true);
    } finally {
      stoppedCleanly.complete(false);
    }
  }
}
