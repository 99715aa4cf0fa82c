package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long a change of the members holds up commits: a client commits one after the other, and the
 * slowest commit that was under way during a change counts, beside the slowest of the same time
 * before it. Prints figures; {@code -Dordinal.rounds} is how often each change is made
 * (docs/internals/benchmarks.md).
 */
class MemberChangeSpeedIT {
  private static final int ROUNDS = Integer.getInteger("ordinal.rounds", 1);
  private static final int NEWCOMER = 4;
  private static final int QUIET = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A commit that was sent and answered at these moments, by {@link System#nanoTime}. */
  private record Commit(long sent, long answered) {
    long nanos() {
      return answered - sent;
    }

    boolean overlaps(long from, long to) {
      return answered - from >= 0 && to - sent >= 0;
    }
  }

  /** The slowest commits, each during one change, and those of the same time before it. */
  private record Stalls(List<Long> during, List<Long> before) {
    Stalls() {
      this(new ArrayList<>(), new ArrayList<>());
    }

    @Override
    public String toString() {
      return "%d times: %s; before each: %s"
          .formatted(during.size(), spread(during), spread(before));
    }
  }

  @TempDir private Path folder;

  private final List<Commit> commits = new ArrayList<>();
  private final Stalls changes = new Stalls();
  private final Stalls transfers = new Stalls();

  @Tag("benchmarks")
  @Tag("long")
  @Test
  void commitsGoOnWhileTheMembersChange() throws Exception {
    try (LocalCluster cluster = Servers.start(folder, Processors.TWO);
        OrdinalClient client = OrdinalClient.connect(cluster.addresses());
        OrdinalClient operator = OrdinalClient.connect(cluster.addresses())) {
      Membership membership = operator.admin().membership();
      ReplicaProcess _ = cluster.join(membership.list().cluster());
      for (int round = 0; round < ROUNDS; round++) {
        awaitReady(membership);
        stall(changes, client, () -> membership.change(new MemberChange.Add(NEWCOMER)));
        awaitReady(membership);
        stall(changes, client, () -> membership.change(new MemberChange.Promote(NEWCOMER)));
        stall(transfers, client, () -> membership.transferLeadership(NEWCOMER));
        stall(transfers, client, () -> membership.transferLeadership(1));
        stall(changes, client, () -> membership.change(new MemberChange.Remove(NEWCOMER)));
      }
    }
    System.out.printf(
        "slowest commit while a member was added, promoted or removed, %s%n"
            + "slowest commit while leadership was handed over, %s%n",
        changes, transfers);
  }

  /** Commits on this thread until the change, on another one, is over. */
  private void stall(Stalls stalls, OrdinalClient client, Runnable change)
      throws InterruptedException {
    commit(client, QUIET);
    long[] span = new long[2];
    Thread operator =
        Thread.ofPlatform()
            .start(() -> {
              span[0] = System.nanoTime();
              change.run();
              span[1] = System.nanoTime();
            });
    while (operator.isAlive()) {
      commit(client, 1);
    }
    operator.join();
    commit(client, QUIET);
    long length = span[1] - span[0];
    assertThat(length).as("the change was made").isPositive();
    stalls.during.add(slowest(span[0], span[1]));
    stalls.before.add(slowest(span[0] - length, span[0]));
    commits.clear();
  }

  private void commit(OrdinalClient client, int count) {
    for (int i = 0; i < count; i++) {
      long sent = System.nanoTime();
      var _ =
          client
              .commit(Transaction.blind().put(Key.of("small"), Value.of("v" + i)).build())
              .orThrow();
      commits.add(new Commit(sent, System.nanoTime()));
    }
  }

  private long slowest(long from, long to) {
    return commits.stream()
        .filter(commit -> commit.overlaps(from, to))
        .mapToLong(Commit::nanos)
        .max()
        .orElseThrow();
  }

  private static void awaitReady(Membership membership) {
    await("the newcomer to be ready")
        .atMost(PATIENCE)
        .ignoreException(OrdinalException.class)
        .until(() -> isReady(membership.list()));
  }

  private static boolean isReady(MemberList list) {
    return list.members().stream()
            .anyMatch(one -> one.node() == NEWCOMER && isReady(one.progress()))
        || list.guests().stream()
            .anyMatch(one -> one.node() == NEWCOMER && isReady(one.progress()));
  }

  private static boolean isReady(MemberList.@Nullable Progress progress) {
    return progress != null && progress.ready();
  }

  private static String spread(List<Long> nanos) {
    List<Long> sorted = nanos.stream().sorted().toList();
    return "median %.1f ms, longest %.1f ms"
        .formatted(sorted.get(sorted.size() / 2) / 1e6, sorted.getLast() / 1e6);
  }
}
