package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commits under way when their leader is lost, and those after it: while a majority is there, each
 * of them commits, none waits until its time is over. Prints how long the next commit took; {@code
 * -Dordinal.kills} is how often (docs/internals/benchmarks.md).
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("chaos")
class LeaderLossIT {
  private static final int CLIENTS = 4;
  private static final int COMMITS = 64;
  private static final int KILLS = Integer.getInteger("ordinal.kills", 1);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private LocalCluster cluster;
  private final List<OrdinalClient> clients = new ArrayList<>();
  private int put;

  @BeforeAll
  void start(@TempDir Path folder) throws InterruptedException {
    cluster = Servers.start(folder, Processors.TWO);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(OrdinalClient.builder(cluster.addresses()).commitTimeout(PATIENCE).build());
    }
  }

  @AfterAll
  void stop() {
    clients.forEach(OrdinalClient::close);
    cluster.close();
  }

  @Test
  void aKilledLeaderHoldsNothingUp() {
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < KILLS; i++) {
      ReplicaProcess leader = leader();
      List<CompletableFuture<Outcome>> outcomes = submit();
      long killed = System.nanoTime();
      leader.kill();
      List<CompletableFuture<Outcome>> next = submit();
      Object _ = CompletableFuture.anyOf(next.toArray(CompletableFuture[]::new)).join();
      waits.add(System.nanoTime() - killed);
      outcomes.addAll(next);
      OrderId last = allCommitted(outcomes);
      leader.start();
      Servers.awaitOrder(clients.getFirst(), cluster.addresses().get(leader.node() - 1), last);
    }
    waits.sort(null);
    System.out.printf(
        "from the end of a leader to the next acknowledged commit, %d times: median %.0f ms,"
            + " p90 %.0f ms, longest %.0f ms%n",
        KILLS, waits.get(KILLS / 2) / 1e6, waits.get(KILLS * 9 / 10) / 1e6, waits.getLast() / 1e6);
  }

  /** It accepts connections and answers nothing, as one whose machine swaps. */
  @Test
  void aFrozenLeaderIsLeft() {
    ReplicaProcess leader = leader();
    List<CompletableFuture<Outcome>> outcomes = submit();
    leader.pause();
    try {
      outcomes.addAll(submit());
      OrderId _ = allCommitted(outcomes);
    } finally {
      leader.resume();
    }
    OrderId last = allCommitted(submit());
    assertThat(Agreement.findings(cluster.addresses(), last)).isEmpty();
  }

  private ReplicaProcess leader() {
    return cluster.replica(Servers.awaitLeader(clients.getFirst()));
  }

  private List<CompletableFuture<Outcome>> submit() {
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (int i = 0; i < COMMITS; i++) {
      for (OrdinalClient client : clients) {
        put++;
        outcomes.add(
            client.commitAsync(
                Transaction.blind().put(Key.of("k" + put), Value.of("v" + put)).build()));
      }
    }
    return outcomes;
  }

  /** The highest order ID. */
  private static OrderId allCommitted(List<CompletableFuture<Outcome>> outcomes) {
    OrderId last = OrderId.NONE;
    for (CompletableFuture<Outcome> each : outcomes) {
      Outcome outcome = each.join();
      assertThat(outcome).isInstanceOf(Outcome.Committed.class);
      last = last.max(outcome.orThrow().order());
    }
    return last;
  }
}
