package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.data.Volume;
import dev.ordinal.server.testing.TestCluster;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas on small disks, and a writer that never stops. */
@Tag("store")
class FullStoreIT {
  private static final int REPLICAS = 3;
  private static final long DISK_BYTES = 128L << 20;
  private static final int VALUE_BYTES = 128 << 10;

  /** A look runs a command or writes a large value. */
  private static final ConditionFactory WAIT =
      await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(250));

  private final AtomicLong leastFreeBytes = new AtomicLong(DISK_BYTES);
  private final Random random = new Random(1);

  private TestCluster store;
  private OrdinalClient client;
  private String printed = "";

  /** A disk of {@link #DISK_BYTES} that holds only the data directory. */
  private final class SmallDisk implements Stores {
    @Override
    public Volume volume(Path dir) {
      long free = DISK_BYTES - bytesOf(dir.toFile());
      leastFreeBytes.accumulateAndGet(free, Math::min);
      return new Volume(DISK_BYTES, Math.max(0, free));
    }
  }

  private static long bytesOf(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(FullStoreIT::bytesOf).sum();
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    store = TestCluster.start(folder, REPLICAS, UnaryOperator.identity(), _ -> new SmallDisk());
    client = OrdinalClient.builder(store.addresses()).commitTimeout(Duration.ofMinutes(1)).build();
  }

  @AfterEach
  void stop() {
    client.close();
    store.close();
  }

  @Test
  void noDiskOverflowsAndTheCommandsOfTheErrorMakeRoom() {
    int acknowledged = fill(number -> "data/" + number);

    assertThat(client.snapshot().scan(KeyRange.prefix("data/")).count()).isEqualTo(acknowledged);
    assertThat(run("status")).isZero();
    assertThat(printed).containsPattern("the store is (nearly )?full");
    client.lease(Duration.ofSeconds(10)).close();

    assertThat(run("delete", "--prefix", "data/", "--timeout=60")).as(printed).isZero();
    assertThat(run("journal", "floor", "--set", "last")).as(printed).isZero();
    WAIT.until(() -> spaceAtLeader().usedBytes() < 4L << 20);
    assertThat(run("put", "k", "v")).as(printed).isZero();
    assertThat(leastFreeBytes).hasPositiveValue();
  }

  @Test
  void aQuotaThatThePastFillsIsLeftByRaisingItOrByKeepingLess() {
    assertThat(run("journal", "quota", "--mib", "15")).isEqualTo(ExitCode.USAGE.code());
    WAIT.until(() -> run("journal", "quota", "--mib", "16") == 0);
    assertThat(printed).contains("of a quota of 16 MiB, set by an operator");
    // A full store compacts, and may then take a little more.
    WAIT.until(
        () -> fill(_ -> "report") == 0 && run("put", "k", "v") == ExitCode.STORE_FULL.code());
    assertThat(printed).contains("ordinal journal retention --mib", "ordinal journal quota --mib");
    try (OrdinalClient unary = OrdinalClient.builder(store.addresses()).unary(true).build()) {
      WAIT.until(() -> isStoreFull(unary.commit(put("report"))));
    }

    assertThat(run("journal", "retention", "--mib", "2")).isZero();
    WAIT.until(() -> spaceAtLeader().usedBytes() < 8L << 20);
    assertThat(run("put", "k", "v")).as(printed).isZero();
    assertThat(run("journal", "quota", "--mib", "0")).isZero();
    assertThat(printed).contains("given by the disk of node");
  }

  @Test
  void aFullStoreStillClosesAMachineAndFreesATask() {
    Key node = Key.of("node");
    Key task = Key.of("task");
    Amounts cpus = Amounts.of("cpu", 8);
    Transaction.Builder cluster = Transaction.blind().createPool(node, cpus);
    client.commit(cluster.allocate(task, Value.of("x"), Demand.of(cpus, node)).build()).orThrow();
    WAIT.until(() -> run("journal", "quota", "--mib", "16") == 0);
    WAIT.until(() -> fill(_ -> "report") == 0);

    client.commit(Transaction.blind().closePool(node).build()).orThrow();
    client
        .commit(Transaction.blind().allocate(task, Value.of("x"), new Demand[0]).build())
        .orThrow();

    assertThat(client.snapshot().get(node).orElseThrow().pool())
        .hasToString("cpu=0/8 allocations=0 closed");
  }

  @Test
  void neitherALaggingHoldNorARestartKeepsAStoreFull() {
    Transaction.Builder settings = Transaction.blind();
    IntStream.range(0, 2_000).forEach(i -> settings.put(Key.of("settings/" + i), Value.of("1")));
    client.commit(settings.build()).orThrow();
    IntStream.range(0, 160).forEach(i -> client.commit(put("reports/" + i)).orThrow());
    assertThat(run("journal", "floor", "--set", "last")).isZero();
    WAIT.until(() -> run("journal", "quota", "--mib", "16") == 0);
    WAIT.until(() -> isStoreFull(client.commit(put("k"))));

    assertThat(run("journal", "hold", "backup")).isZero();
    assertThat(run("delete", "--prefix", "reports/", "--timeout=60")).as(printed).isZero();
    assertThat(run("journal", "floor", "--set", "last")).isZero();
    assertThat(run("put", "k", "v")).isEqualTo(ExitCode.STORE_FULL.code());
    assertThat(printed).contains("A hold retains");
    assertThat(run("journal", "hold", "backup")).isZero();
    assertThat(run("put", "k", "v")).isEqualTo(ExitCode.STORE_FULL.code());
    assertThat(printed).doesNotContain("A hold retains");

    int follower = store.aFollower();
    assertThat(run("journal", "floor", "--set", "last")).isZero();
    store.stop(follower);
    store.start(follower);
    WAIT.until(() -> spaceAtLeader().usedBytes() < 8L << 20);
    WAIT.until(() -> run("put", "k", "v") == 0);
  }

  /** Writes, eight at a time, until the store is full. Returns how many writes committed. */
  private int fill(IntFunction<String> keys) {
    int acknowledged = 0;
    boolean isFull = false;
    for (int first = 0; !isFull; first += 8) {
      assertThat((long) first * VALUE_BYTES).as("bytes written").isLessThan(2 * DISK_BYTES);
      List<CompletableFuture<Outcome>> sent =
          IntStream.range(first, first + 8)
              .mapToObj(number -> client.commitAsync(put(keys.apply(number))))
              .toList();
      for (CompletableFuture<Outcome> each : sent) {
        Outcome outcome = each.join();
        assertThat(outcome).matches(it -> it.isCommitted() || isStoreFull(it));
        acknowledged += outcome.isCommitted() ? 1 : 0;
        isFull |= isStoreFull(outcome);
      }
    }
    return acknowledged;
  }

  private Transaction put(String key) {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    return Transaction.blind().put(Key.of(key), Value.of(value)).build();
  }

  private static boolean isStoreFull(Outcome outcome) {
    return outcome instanceof Outcome.NotAccepted refused && refused.isStoreFull();
  }

  private StoreSpace spaceAtLeader() {
    return client.admin().status(store.addresses().get(store.awaitLeader() - 1)).space();
  }

  private int run(String... words) {
    StringWriter text = new StringWriter();
    PrintWriter both = new PrintWriter(text, true);
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--addresses=" + String.join(",", store.addresses()));
    int code =
        OrdinalMain.commandLine().setOut(both).setErr(both).execute(all.toArray(String[]::new));
    printed = text.toString();
    return code;
  }
}
