package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scheduler needs write and subscribe on ecs/, and does not start without them. */
class SchedulerRightsIT {
  @TempDir private Path folder;

  /** A store in which everybody has these two rights on the keys of clusters. */
  private TestCluster storeWith(Right one, Right other) {
    TestCluster store = TestCluster.start(folder, 1);
    store.awaitLeader();
    AccessChanges.add(
        store.channel(1),
        List.of(
            AccessChanges.grant("all", one, "ecs/"),
            AccessChanges.grant("all", other, "ecs/"),
            AccessChanges.member("all", "*")));
    AccessChanges.add(store.channel(1), AccessChanges.administeredBy("boss"));
    return store;
  }

  @Test
  void rightsOnTheKeysOfClustersAreEnough() {
    try (TestCluster store = storeWith(Right.WRITE, Right.SUBSCRIBE)) {
      long before = store.status(1).getCurrentOrder();
      try (ClusterStore clusters = ClusterStore.connectScheduler(store.addresses(), "test")) {
        assertThat(clusters.current().order()).as("the check writes nothing").isEqualTo(before);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"WRITE, may not subscribe", "SUBSCRIBE, may not write"})
  void aMissingRightIsNamedAtTheStart(Right besidesRead, String error) {
    try (TestCluster store = storeWith(Right.READ, besidesRead)) {
      assertThatThrownBy(() -> ClusterStore.connectScheduler(store.addresses(), "test"))
          .isInstanceOf(EcsException.class)
          .hasMessageStartingWith("The store refused: ")
          .hasMessageContaining(error);
    }
  }
}
