package dev.ordinal.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.OrdinalDriver;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.PlacerCallers;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LoadClientsIT {
  private static final RandomRows ROWS = new RandomRows(2_500, 8, 1);
  private static final Key OTHER_ROW = Key.of("other");

  @Test
  @Timeout(400)
  void aStoreThatWasFilledInStepsServesTheRowsWithoutFailures(@TempDir Path folder) {
    try (InProcess system = new InProcess(EmbeddedStore.start(folder, 1));
        OrdinalClient client = system.client()) {
      Filling.fill(system, new RandomRows(1_200, 8, 1), 0, _ -> {});
      Filling.fill(system, ROWS, 1_200, _ -> {});
      assertThat(client.snapshot().scan(KeyRange.prefix(RandomRows.PREFIX))).hasSize(2_500);

      run(system, BenchRow.TXN, 300);
      run(system, BenchRow.TXN_100K, 300);
      run(system, BenchRow.HOT_KEY_PLAIN, 20);
      run(system, BenchRow.PAGES, 20);
      run(system, BenchRow.DELIVERIES, 3_000);
      run(system, BenchRow.CREATE_DELETE, 4_000);
      compete(system, client, BenchRow.PLACEMENTS);
      compete(system, client, BenchRow.READ_SETS);
      compete(system, client, BenchRow.POOLS);
      PlacerCallers callers = new PlacerCallers(system::client);
      for (String ends : List.of("in-call", "before")) {
        compete(
            trace -> callers.connect(trace, Map.of("ends", ends)), client, BenchRow.PLACER_BATCHES);
      }

      assertThat(client.snapshot().scan(KeyRange.prefix(RandomRows.PREFIX)).count())
          .as("each lane leaves at most nine of its keys")
          .isBetween(2_501L, 2_500L + 9 * 256);
    }
  }

  private static void run(RunningSystem system, BenchRow row, int operations) {
    LoadClients clients = LoadClients.start(system, row, ROWS, new Tuning(3, 1));
    try (clients) {
      await(clients.load(), row, operations);
    }
    assertThat(clients.load().failures()).as(row.id()).isEmpty();
  }

  private static void compete(RunningSystem system, OrdinalClient observer, BenchRow row) {
    compete(trace -> system.connectScheduler(row, trace, Map.of()), observer, row);
  }

  /** The schedulers continue after a pause, in which others write and the history is dropped. */
  private static void compete(
      Function<ClusterTrace, PlacementStore> connect, OrdinalClient observer, BenchRow row) {
    ClusterTrace trace = ClusterTrace.builtIn();
    CompetingPlacements load =
        new CompetingPlacements(
            () -> connect.apply(trace), new Scenario(trace, false), new Tuning(3, 32));
    try {
      await(load, row, 250);
      load.pause();
      var _ = observer.commit(Transaction.blind().put(OTHER_ROW, Value.of("")).build()).orThrow();
      OrdinalSystem.markHistory(observer).run();
      load.resume();
      load.take();
      await(load, row, 250);
    } finally {
      load.stop();
    }
    assertThat(load.failures()).as(row.id()).isEmpty();
  }

  private static void await(RowLoad load, BenchRow row, int operations) {
    for (long done = 0; done < operations; done += load.take().operations()) {
      assertThat(load.failures()).as(row.id()).isEmpty();
      LockSupport.parkNanos(5_000_000);
    }
  }

  private record InProcess(EmbeddedStore store) implements RunningSystem {
    OrdinalClient client() {
      return OrdinalClient.builder(store.addresses()).build();
    }

    @Override
    public String version() {
      return "of this test";
    }

    @Override
    public List<Long> pids() {
      return List.of(ProcessHandle.current().pid());
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return OrdinalSystem.scheduler(client(), row, trace);
    }

    @Override
    public Driver connect(BenchRow workload) {
      return new OrdinalDriver(client());
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
