package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicas with the released flags stay within {@code --memory}, so that a container of that size
 * never has to kill one. Each load finds the caches as full as the earlier ones have left them.
 */
@Tag("limits")
@Tag("long")
@Tag("heavy")
class MemoryLimitIT {
  private static final int MEMORY_MIB = 512;
  private static final int MACHINES = 15_000;
  private static final int IN_FLIGHT = 4;
  private static final int CLIENTS = 20;
  private static final int VALUE_BYTES_MAX = 1_536 << 10;
  private static final int DELETED_KEYS_MAX = 131_072;

  /** With these, the largest deletion also has the most bytes of keys. */
  private static final String LONG_PREFIX = "long/" + "k".repeat(78);

  @TempDir private Path folder;

  @Test
  void noLawfulLoadTakesAReplicaBeyondItsMemory() throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/self/status")), "only Linux notes the peak");
    var launcher = Ordinal.asReleased().serving("--memory", MEMORY_MIB + "m");
    try (LocalCluster cluster = Founders.start(launcher, folder);
        OrdinalClient client = Servers.connect(cluster)) {
      allocate(client, 300_000);
      assertWithinMemory(cluster, "allocations");
      writeLargestValues(cluster, false);
      assertWithinMemory(cluster, "the largest values");

      Value value = Value.of("v".repeat(100));
      fill(client, DELETED_KEYS_MAX, (each, i) -> each.put(key(LONG_PREFIX, i), value));
      KeyRange all = KeyRange.prefix(LONG_PREFIX);
      assertThat(client.snapshot().scan(all).count()).isEqualTo(DELETED_KEYS_MAX);
      var _ = client.commit(Transaction.blind().deleteRange(all).build()).orThrow();
      assertWithinMemory(cluster, "the largest deletion");
      writeLargestValues(cluster, true);
      assertWithinMemory(cluster, "the largest values, with subscribers");
    }
  }

  private static Key key(String prefix, int number) {
    return Key.of(prefix + Integer.toString(100_000_000 + number).substring(1));
  }

  private static void allocate(OrdinalClient client, int tasks) {
    Amounts machine = Amounts.parse("cpu=4096 memory=65536 disk=100000");
    Amounts task = Amounts.parse("cpu=1 memory=4 disk=10");
    fill(client, MACHINES, (each, i) -> each.createPool(key("node/", i), machine));
    fill(
        client,
        tasks,
        (each, i) ->
            each.allocate(
                key("task/", i), Value.of("x"), Demand.of(task, key("node/", i % MACHINES))));
  }

  private static void fill(
      OrdinalClient client, int count, ObjIntConsumer<Transaction.Builder> item) {
    Deque<CompletableFuture<Outcome>> open = new ArrayDeque<>();
    for (int from = 0; from < count; from += 1_000) {
      Transaction.Builder transaction = Transaction.blind();
      for (int i = from; i < Math.min(count, from + 1_000); i++) {
        item.accept(transaction, i);
      }
      open.add(client.commitAsync(transaction.build()));
      if (open.size() == IN_FLIGHT) {
        var _ = open.remove().join().orThrow();
      }
    }
    for (CompletableFuture<Outcome> each : open) {
      var _ = each.join().orThrow();
    }
  }

  private static void writeLargestValues(LocalCluster cluster, boolean mirrors) throws Exception {
    List<Future<?>> writers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CLIENTS; i++) {
        Key own = key("large/", i);
        writers.add(threads.submit(() -> writeLargestValues(cluster, own, mirrors)));
      }
    }
    for (Future<?> each : writers) {
      var _ = each.get();
    }
  }

  private static void writeLargestValues(LocalCluster cluster, Key own, boolean mirrors) {
    Random random = new Random(own.hashCode());
    byte[] bytes = new byte[VALUE_BYTES_MAX];
    try (OrdinalClient client = Servers.connect(cluster)) {
      if (mirrors) {
        var _ = client.mirror(List.of(own));
      }
      for (int i = 0; i < 15; i++) {
        random.nextBytes(bytes);
        var _ = client.commit(Transaction.blind().put(own, Value.of(bytes)).build()).orThrow();
      }
    }
  }

  /** The kernel can drop the pages of mapped files, so they do not count. */
  private static void assertWithinMemory(LocalCluster cluster, String load) throws IOException {
    for (ReplicaProcess replica : cluster.replicas()) {
      assertThat(replica.isRunning()).as("node %d runs after %s", replica.node(), load).isTrue();
      List<String> status = Files.readAllLines(Path.of("/proc/" + replica.pid() + "/status"));
      long peak = mib(status, "VmHWM:");
      long files = mib(status, "RssFile:");
      System.out.printf(
          "after %s, node %d has had %d MiB, with %d MiB of files%n",
          load, replica.node(), peak, files);
      assertThat(peak - files)
          .as("the peak of node %d after %s, in MiB", replica.node(), load)
          .isLessThan(MEMORY_MIB);
    }
  }

  private static long mib(List<String> status, String name) {
    String line = status.stream().filter(each -> each.startsWith(name)).findFirst().orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) >> 10;
  }
}
