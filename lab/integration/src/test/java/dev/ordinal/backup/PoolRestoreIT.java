package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("backup")
class PoolRestoreIT {
  private static final Key NODE = Key.of("node");
  private static final Key TASK = Key.of("task");

  @Test
  void aRestoredStoreKnowsTheHoldersAndLabelsOfAnOvercommittedPool(@TempDir Path folder) {
    Path backup = folder.resolve("backup");
    Transaction labelling = Transaction.blind().labelPool(NODE, Map.of("rack", "7")).build();
    long order = save(folder.resolve("old"), backup, overcommitting(), labelling);

    try (TestCluster store = Restored.start(backup, order, order, order, folder.resolve("new"));
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      assertThat(client.snapshot().get(NODE).orElseThrow().pool())
          .hasToString("gpu=32/0 allocations=32 label:rack:7 label:zone:a");
      assertThat(client.holders(NODE, KeyRange.all())).map(Row::key).containsExactly(TASK);
      client
          .commit(
              Transaction.blind().deleteHolders(NODE, KeyRange.prefix("t")).delete(NODE).build())
          .orThrow();
      assertThat(client.snapshot().get(TASK)).isEmpty();
    }
  }

  @Test
  void reservationsNamesAndPartialMovesAreRestored(@TempDir Path folder) {
    Key port = Key.of("port");
    Key spare = Key.of("node-spare");
    Key large = Key.of("large");
    Amounts gpus = Amounts.of("gpu", 8);
    Demand machine = Demand.of(gpus, NODE);
    Transaction first =
        Transaction.blind()
            .createPool(NODE, gpus)
            .createPool(spare, gpus)
            .allocate(TASK, Value.of("train"), Demand.exclusive(port), machine)
            .allocate(large, Value.of(""), Tenure.limited(Duration.ofHours(1)), machine.reserving())
            .build();
    Operation move = Operation.reallocate(TASK, KeyRange.prefix("node"), Demand.of(gpus, spare));
    Path backup = folder.resolve("backup");
    long order =
        save(folder.resolve("old"), backup, first, Transaction.blind().operation(move).build());

    try (TestCluster store = Restored.start(backup, order, order, order, folder.resolve("new"));
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      Snapshot rows = client.snapshot();
      assertThat(rows.get(NODE).orElseThrow().pool())
          .hasToString("gpu=8/8 allocations=1 reserved:gpu:8");
      assertThat(rows.get(large).orElseThrow().demands()).containsExactly(machine.reserving());
      assertThat(rows.get(TASK).orElseThrow().demands())
          .containsExactly(Demand.of(gpus, spare), Demand.exclusive(port));
      assertThat(rows.get(port).orElseThrow().pool().isName()).isTrue();
      assertThat(rows.get(large).orElseThrow())
          .matches(row -> row.lease().isPresent() || row.hasTimeToLive());
      client.commit(Transaction.blind().delete(TASK).delete(large).build()).orThrow();
      assertThat(client.snapshot().get(port)).isEmpty();
      assertThat(client.snapshot().get(NODE).orElseThrow().pool())
          .hasToString("gpu=0/8 allocations=0");
    }
  }

  private static Transaction overcommitting() {
    Demand[] gpus = new Demand[32];
    Arrays.fill(gpus, Demand.of(Amounts.of("gpu", 1), NODE));
    return Transaction.blind()
        .createPool(NODE, Amounts.of("gpu", 32), Map.of("zone", "a"))
        .allocate(TASK, Value.of("train"), gpus)
        .setCapacity(NODE, "gpu", 0)
        .build();
  }

  /** Saves after each step, and returns the last order ID. */
  private static long save(Path data, Path backup, Transaction... steps) {
    try (TestCluster store = TestCluster.start(data, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      long order = 0;
      for (Transaction step : steps) {
        order = client.commit(step).orThrow().order().value();
        Typed.backup("save", backup, "--addresses=" + store.addresses().getFirst()).endedWith(0);
      }
      return order;
    }
  }
}
