package dev.ordinal.backup;

import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.metrics.FollowMetrics;
import dev.ordinal.backup.save.FollowPace;
import dev.ordinal.backup.save.FollowPolicy;
import dev.ordinal.backup.save.FollowingBackup;
import dev.ordinal.backup.save.SourceStore;
import dev.ordinal.client.OrdinalClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A following backup on a thread of this process. */
final class Following implements AutoCloseable {
  static final FollowPolicy USUAL =
      new FollowPolicy(Duration.ofDays(1), Optional.empty(), Duration.ofDays(1));

  /** Does all its chores fifty times as often. */
  static final FollowPolicy BRISK = brisk(Duration.ofDays(1), Optional.empty());

  private final StringWriter said = new StringWriter();
  private final FollowMetrics metrics = new FollowMetrics();
  private final SourceStore store;
  private final Archive archive;
  private final FollowingBackup backup;
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  Following(List<String> addresses, Destination destination, FollowPolicy policy) {
    store = new SourceStore(OrdinalClient.builder(addresses), Duration.ofSeconds(30));
    archive = Archive.openFor(destination, null, store.history());
    Output output = new Output(new PrintWriter(said), new PrintWriter(said), false);
    backup = new FollowingBackup(store, archive, policy, new SaveLog(archive, output, metrics));
    Thread.ofPlatform().daemon().start(this::run);
    awaitSaid("following the journal");
  }

  static FollowPolicy brisk(Duration baseEvery, Optional<Duration> keep) {
    return new FollowPolicy(baseEvery, keep, USUAL.hold(), new FollowPace(Duration.ofMillis(20)));
  }

  private void run() {
    try {
      ended.complete("stopped at " + backup.run());
    } catch (InterruptedException | RuntimeException e) {
      said.write(e.toString());
      ended.complete(e.toString());
    }
  }

  Archive archive() {
    return archive;
  }

  FollowMetrics metrics() {
    return metrics;
  }

  String said() {
    return said.toString();
  }

  void awaitSaid(String text) {
    await(text).until(this::said, all -> all.contains(text));
  }

  void awaitOrder(long order) {
    await()
        .until(
            () ->
                archive.head().filter(head -> head.order() >= order).isPresent()
                    ? "reached"
                    : said(),
            "reached"::equals);
  }

  @Override
  public void close() {
    backup.stop();
    String _ = ended.join();
    metrics.close();
    store.close();
  }
}
