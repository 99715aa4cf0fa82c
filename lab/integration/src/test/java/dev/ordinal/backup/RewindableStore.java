package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One replica whose disk can be exchanged, and the rows that it had at each order ID. */
final class RewindableStore implements AutoCloseable {
  static final String PREFIX = "k/";

  /** Each other row holds one of its two slots, so it is often overcommitted. */
  private static final Key POOL = Key.of(PREFIX + "pool");

  /** The rows of an order ID, and a time before its commit. */
  record Commit(Map<String, String> rows, Instant before) {}

  /** A data directory that is not in use, and its past. */
  record Disk(Path dir, List<Commit> past) {}

  private final Path folder;
  private final TestCluster cluster;
  private OrdinalClient client;
  private List<Commit> past = new ArrayList<>(List.of(new Commit(Map.of(), Instant.EPOCH)));
  private int disks;

  RewindableStore(Path folder) {
    this.folder = folder;
    this.cluster = TestCluster.start(folder, 1);
    this.client = connect();
  }

  private OrdinalClient connect() {
    await()
        .until(() ->
            cluster.server(1).replica().journal().head().settings().level() == FeatureLevel.NEWEST);
    return OrdinalClient.connect(addresses());
  }

  List<String> addresses() {
    return cluster.addresses();
  }

  long order() {
    return past.size() - 1L;
  }

  Commit at(long order) {
    return past.get((int) order);
  }

  /** Every commit has a value of its own, so two pasts never meet again. */
  void commit(Random random) {
    Map<String, String> rows = new HashMap<>(past.getLast().rows());
    int key = random.nextInt(8);
    String value = "v" + random.nextLong();
    String deleted = PREFIX + (key + 1 + random.nextInt(8));
    rows.put(PREFIX + key, value);
    rows.remove(deleted);
    rows.remove(POOL.text());
    String text =
        rows.size() > 2
            ? "slots=%1$d/%1$d allocations=%1$d capacity:slots:2"
            : "slots=%1$d/2 allocations=%1$d";
    rows.put(POOL.text(), text.formatted(rows.size()));
    Transaction.Builder start =
        order() == 0
            ? Transaction.blind().createPool(POOL, Amounts.of("slots", 2))
            : Transaction.blind();
    past.add(new Commit(rows, Instant.now().minusMillis(1)));
    Transaction change =
        start
            .allocate(
                Key.of(PREFIX + key),
                Value.of(value),
                Demand.of(Amounts.of("slots", 1), POOL).forced())
            .delete(Key.of(deleted))
            .build();
    assertThat(client.commit(change)).isInstanceOf(Outcome.Committed.class);
  }

  void dropHoldsAndPast() {
    client
        .admin()
        .retention()
        .status()
        .holds()
        .forEach(hold -> client.admin().retention().release(hold.name()));
    var _ = client.admin().retention().moveFloor(OrderId.of(order()));
  }

  Disk formatted() {
    Path dir = folder.resolve("disk-" + disks++);
    Formatting.founder(dir, cluster.id(), 1, cluster.members(), Profile.SMALL);
    return new Disk(dir, List.of(past.getFirst()));
  }

  /** The last order ID that {@code disk} has in common with this store. */
  long sharedWith(Disk disk) {
    return IntStream.range(1, Math.min(past.size(), disk.past().size()))
        .takeWhile(order -> past.get(order).equals(disk.past().get(order)))
        .count();
  }

  /** Restarts the store, and returns a copy of its disk. */
  Disk snapshot() throws IOException {
    Disk own = stop();
    start(own);
    return own;
  }

  /** Stops the store, and takes its disk out. */
  Disk stop() throws IOException {
    client.close();
    cluster.stop(1);
    return new Disk(Files.move(cluster.dir(1), folder.resolve("disk-" + disks++)), past);
  }

  /** Starts the store on a copy of {@code disk}. */
  void start(Disk disk) throws IOException {
    try (Stream<Path> files = Files.walk(disk.dir())) {
      for (Path file : files.toList()) {
        Files.copy(file, cluster.dir(1).resolve(disk.dir().relativize(file)));
      }
    }
    past = new ArrayList<>(disk.past());
    cluster.start(1);
    client = connect();
  }

  @Override
  public void close() {
    client.close();
    cluster.close();
  }
}
