package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("backup")
class PoolRestoreIT {
  private static final Key NODE = Key.of("node");
  private static final Key TASK = Key.of("task");

  @Test
  void aRestoredStoreKnowsTheHoldersOfAnOvercommittedPool(@TempDir Path folder) {
    Path backup = folder.resolve("backup");
    long order = save(folder.resolve("old"), backup);

    try (TestCluster store = Restored.start(backup, order, order, order, folder.resolve("new"));
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      assertThat(client.snapshot().get(NODE).orElseThrow().pool())
          .hasToString("gpu=32/0 allocations=32");
      assertThat(client.holders(NODE, KeyRange.all())).map(Row::key).containsExactly(TASK);
      client
          .commit(
              Transaction.blind().deleteHolders(NODE, KeyRange.prefix("t")).delete(NODE).build())
          .orThrow();
      assertThat(client.snapshot().get(TASK)).isEmpty();
    }
  }

  /** Returns the order ID of the backup. */
  private static long save(Path data, Path backup) {
    Demand[] gpus = new Demand[32];
    Arrays.fill(gpus, Demand.of(Amounts.of("gpu", 1), NODE));
    Transaction state =
        Transaction.blind()
            .createPool(NODE, Amounts.of("gpu", 32))
            .allocate(TASK, Value.of("train"), gpus)
            .setCapacity(NODE, "gpu", 0)
            .build();
    try (TestCluster store = TestCluster.start(data, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      var journal = store.server(1).replica().journal();
      await().until(() -> journal.head().settings().level() == FeatureLevel.NEWEST);
      long order = client.commit(state).orThrow().order().value();
      Typed.backup("save", backup, "--addresses=" + store.addresses().getFirst()).endedWith(0);
      return order;
    }
  }
}
