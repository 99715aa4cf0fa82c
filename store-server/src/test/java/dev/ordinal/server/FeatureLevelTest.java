package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterators;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.SavedStore;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The level at which a store serves its first request, while one of three members is absent. */
class FeatureLevelTest {
  @TempDir private Path folder;

  @Test
  void aNewStoreServesPoolsAtTheNewestLevel() {
    try (TestCluster store = TestCluster.unformatted(folder, 3)) {
      for (int node = 1; node <= 3; node++) {
        Formatting.founder(store.dir(node), store.id(), node, store.members(), Profile.SMALL);
      }
      store.start(1);
      store.start(2);

      assertThat(allocates(store, store.awaitLeader())).isTrue();

      Head leader = head(store, store.awaitLeader());
      assertThat(leader.settings().level()).isEqualTo(FeatureLevel.NEWEST);
      store.start(3);
      await().until(() -> head(store, 3).order().equals(leader.order()));
      assertThat(head(store, 3).settings()).isEqualTo(leader.settings());
    }
  }

  @Test
  void anOldStoreRisesBeforeItsFirstRequestAndFurtherOnceAllMembersHaveConnected() {
    SavedStore old = backupAtTheFirstLevel();
    try (TestCluster store = TestCluster.unformatted(folder.resolve("restored"), 3)) {
      var dirs = Map.of(1, store.dir(1), 2, store.dir(2), 3, store.dir(3));
      var _ = old.restore(new RestorePlan(store.id(), store.members(), dirs, null, 0, 0));
      store.start(1);
      store.start(2);

      // It asks during the election, so that it comes before the leader's own poll.
      Iterator<Integer> nodes = Iterators.cycle(1, 2);
      await()
          .pollInterval(Duration.ofMillis(2))
          .ignoreExceptions()
          .until(() -> allocates(store, nodes.next()));

      Head leader = head(store, store.awaitLeader());
      assertThat(leader.times().lastMillis()).as("level 0.1 records no time").isPositive();
      assertThat(leader.settings().level()).isEqualTo(FeatureLevel.OLDEST_SERVED);
      var named = List.of(AccessChanges.grant("agents", Right.WRITE, "run/{identity}/"));
      assertThatThrownBy(() -> AccessChanges.add(store.channel(store.awaitLeader()), named))
          .hasMessageContaining("needs feature level 0.10");
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> labels(store, store.awaitLeader()))
                  .hasMessageContainingAll("FAILED_PRECONDITION", "needs version 0.10", "[3]"));
      assertThatThrownBy(() -> labels(store, 3 - store.awaitLeader()))
          .hasMessageContaining("not the leader");
      store.start(3);
      await().until(() -> head(store, 3).settings().level() == FeatureLevel.NEWEST);
      assertThat(head(store, 3).order()).isEqualTo(leader.order());
      await().ignoreExceptions().until(() -> labels(store, store.awaitLeader()));
    }
  }

  private SavedStore backupAtTheFirstLevel() {
    try (TestCluster source = TestCluster.start(folder.resolve("source"), 1)) {
      SavedStore saved = SavedStore.of(source.channel(1));
      BasePart.Builder header = saved.base().getFirst().toBuilder();
      header.getHeaderBuilder().getSettingsBuilder().setFeatureLevel(FeatureLevel.V0_1.number());
      saved.base().set(0, header.build());
      return saved;
    }
  }

  private static boolean allocates(TestCluster store, int node) {
    var transaction =
        transaction(
            Requests.createPool("pool", "cpu=4"), Requests.allocate("task", "cpu=3", "pool"));
    return store.stub(node).commit(commit(transaction)).hasCommitted();
  }

  private static boolean labels(TestCluster store, int node) {
    var transaction = transaction(Requests.labelPool("pool", "zone", "a"));
    return store.stub(node).commit(commit(transaction)).hasCommitted();
  }

  private static Head head(TestCluster store, int node) {
    return store.server(node).api().head();
  }
}
