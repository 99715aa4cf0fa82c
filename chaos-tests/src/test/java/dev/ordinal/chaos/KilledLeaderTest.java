package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.ServerMain;
import dev.ordinal.testbed.PlainJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replica processes lose their leader under load. They start from the class path. */
class KilledLeaderTest {
  private static final int COMMITS = 300;
  private static final int IN_FLIGHT = 50;

  @Test
  void everyTransactionCommitsOnceAndTheSurvivorsAgree(@TempDir Path folder) throws Exception {
    Launcher launcher = PlainJvm.launcher(ServerMain.class, Processors.FOUR.jvmOption());
    Duration patience = Duration.ofMinutes(2);
    try (LocalCluster cluster = Founders.start(launcher, folder);
        OrdinalClient client =
            OrdinalClient.builder(cluster.addresses())
                .commitTimeout(patience)
                .readTimeout(patience)
                .build()) {
      List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
      submit(client, outcomes, COMMITS / 3);
      int leader = Leaders.await(client, patience);
      submit(client, outcomes, COMMITS / 3);
      cluster.replica(leader).kill();
      submit(client, outcomes, COMMITS / 3);

      List<OrderId> orders = outcomes.stream().map(each -> each.join().orThrow().order()).toList();
      assertThat(orders).doesNotHaveDuplicates();
      try (Stream<Row> rows = client.snapshot().scan(KeyRange.all())) {
        assertThat(rows.map(Row::modifiedAt)).containsExactlyElementsOf(orders);
      }
      OrderId last = client.snapshot().order();
      assertThat(last.value()).as("transactions in the journal").isEqualTo(COMMITS);
      List<String> survivors = new ArrayList<>(cluster.addresses());
      survivors.remove(leader - 1);
      assertThat(Agreement.findings(survivors, last)).isEmpty();
    }
  }

  /** Returns while the last transactions are still under way. */
  private static void submit(
      OrdinalClient client, List<CompletableFuture<Outcome>> outcomes, int count) {
    for (int i = 0; i < count; i++) {
      if (outcomes.size() >= IN_FLIGHT) {
        outcomes.get(outcomes.size() - IN_FLIGHT).join().orThrow();
      }
      Key key = Key.of("k%04d".formatted(outcomes.size()));
      outcomes.add(client.commitAsync(Transaction.blind().put(key, Value.of("v")).build()));
    }
  }
}
