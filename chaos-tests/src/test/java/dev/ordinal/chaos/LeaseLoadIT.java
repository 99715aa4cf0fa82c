package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Many leases that one client keeps alive while it commits: none is lost. Prints how long commits
 * took without and with them; {@code -Dordinal.leases} is how many, {@code -Dordinal.commits} how
 * many commits are measured each time (docs/internals/benchmarks.md).
 */
@Tag("benchmarks")
@Tag("long")
class LeaseLoadIT {
  private static final int LEASES = Integer.getInteger("ordinal.leases", 50);
  private static final int COMMITS = Integer.getInteger("ordinal.commits", 100);
  private static final Duration TTL = Duration.ofSeconds(15);

  @TempDir private Path folder;

  @Test
  void manyLeasesAreKeptAliveWhileOthersCommit() throws Exception {
    try (LocalCluster cluster = Servers.start(folder, Processors.TWO);
        OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      keepLeases(client);
    }
  }

  private static void keepLeases(OrdinalClient client) throws Exception {
    List<Long> _ = commits(client);
    List<Long> without = commits(client);
    long start = System.nanoTime();
    List<Lease> leases = grant(client);
    long granted = System.nanoTime();

    List<Long> with = new ArrayList<>(commits(client));
    // Longer than any of them lives without a sign of life.
    while (System.nanoTime() - granted < TTL.toNanos()) {
      with.addAll(commits(client));
    }

    System.out.printf(
        "%,d leases of %d s, granted in %.1f s and kept for %.0f s%n",
        LEASES, TTL.toSeconds(), (granted - start) / 1e9, (System.nanoTime() - granted) / 1e9);
    print("commits without them", without);
    print("commits beside them", with);
    assertThat(leases).allMatch(Lease::isHeld);
    assertThat(leases).noneMatch(lease -> lease.lost().isDone());
  }

  private static List<Lease> grant(OrdinalClient client) throws Exception {
    List<Future<Lease>> asked = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < LEASES; i++) {
        asked.add(threads.submit(() -> client.lease(TTL)));
      }
    }
    List<Lease> leases = new ArrayList<>();
    for (Future<Lease> each : asked) {
      leases.add(each.get());
    }
    return leases;
  }

  /** One after the other: what each took, in nanoseconds. */
  private static List<Long> commits(OrdinalClient client) {
    List<Long> took = new ArrayList<>();
    for (int i = 0; i < COMMITS; i++) {
      Transaction put = Transaction.blind().put(Key.of("k" + i), Value.of("v")).build();
      long start = System.nanoTime();
      client.commit(put).orThrow();
      took.add(System.nanoTime() - start);
    }
    return took;
  }

  private static void print(String what, List<Long> took) {
    List<Long> sorted = took.stream().sorted().toList();
    System.out.printf(
        "%-20s p50 %.2f ms, p99 %.2f ms, longest %.1f ms, %,d of them%n",
        what,
        sorted.get(sorted.size() / 2) / 1e6,
        sorted.get(sorted.size() * 99 / 100) / 1e6,
        sorted.getLast() / 1e6,
        sorted.size());
  }
}
