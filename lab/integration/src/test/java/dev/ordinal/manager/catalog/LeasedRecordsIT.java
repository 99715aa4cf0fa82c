package dev.ordinal.manager.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeasedRecordsIT {
  private static final Value CONNECTION = Value.of("connection");

  @TempDir private Path folder;

  @Test
  void whoeverLeavesWhileAllAreAnnouncedAgainIsNotThereAfterwards() {
    List<Key> agents =
        IntStream.range(100, 300).mapToObj(number -> Key.of("agent/" + number)).toList();
    try (TestManager manager = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        LeasedRecords lease = new LeasedRecords(client)) {
      agents.forEach(agent -> lease.enter(agent, CONNECTION));
      long lost = manager.endLeases();
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> announcedAt(client, agents.getFirst()) > lost);
      agents
          .subList(1, agents.size() - 1)
          .reversed()
          .forEach(each -> lease.leave(each, CONNECTION));
      await().until(() -> announcedAt(client, agents.getLast()) > lost);
      assertThat(client.snapshot().scan(KeyRange.prefix("agent/")).map(Row::key))
          .containsExactly(agents.getFirst(), agents.getLast());
    }
  }

  @Test
  void anIdleSchedulerWhoseRecordIsGoneShowsUpAgain() {
    try (TestManager manager = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        ClusterStore store = new ClusterStore(client);
        Announcement announcement = store.announcement("idle")) {
      SchedulerFigures figures = store.figures("idle", null);
      announcement.tell(figures, store.current());

      // What is left of a lease that ends while the store grants no other.
      client.commit(Transaction.blind().deleteRange(Keys.SCHEDULERS.under()).build()).orThrow();

      await()
          .untilAsserted(() -> {
            announcement.tell(figures, store.current());
            assertThat(store.current().schedulers()).containsExactly(figures);
          });
    }
  }

  private static long announcedAt(OrdinalClient client, Key agent) {
    return client.snapshot().get(agent).map(row -> row.modifiedAt().value()).orElse(0L);
  }
}
