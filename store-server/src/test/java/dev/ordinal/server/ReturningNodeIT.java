package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three nodes loses what it had on its disk, and is a full member again by itself. */
@Tag("store")
class ReturningNodeIT {

  @TempDir private Path folder;

  /** Its votes may be forgotten: the disk that made them must not vote again. */
  @Test
  void aNodeWithADamagedLogVotesAgainWithANewDisk() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3)) {
      int victim = cluster.aFollower();
      fill(cluster, "before");
      cluster.stop(victim);
      var before = DataDirectory.identify(cluster.dir(victim)).disk();
      Files.delete(DataDirectory.log(cluster.dir(victim)).resolve("mark"));

      cluster.start(victim);
      awaitReturn(cluster, victim);

      assertThat(DataDirectory.identify(cluster.dir(victim)).disk()).isNotEqualTo(before);
      await().until(() -> !Files.exists(cluster.dir(victim).resolve("former")));
    }
  }

  /**
   * The others have seen a start that it does not remember, and know it after their own; that the
   * copy was started more often since does not help it.
   */
  @Test
  void aNodeWithAnOlderCopyOfItsDiskVotesAgainWithANewOne() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3)) {
      int victim = cluster.aFollower();
      cluster.stop(victim);
      Path copy = folder.resolve("copy");
      copy(cluster.dir(victim), copy);
      cluster.start(victim);
      fill(cluster, "before");
      List.of(1, 2, 3).forEach(cluster::stop);
      Files.move(cluster.dir(victim), folder.resolve("lost"));
      Files.move(copy, cluster.dir(victim));
      var before = DataDirectory.identify(cluster.dir(victim)).disk();
      openLog(cluster.dir(victim));
      openLog(cluster.dir(victim));

      List.of(1, 2, 3).forEach(cluster::start);
      await().until(() -> !DataDirectory.identify(cluster.dir(victim)).disk().equals(before));
      awaitReturn(cluster, victim);
    }
  }

  @Test
  void aNodeThatIsFormattedAsAFounderAgainVotesOnlyWithANewDisk() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3)) {
      int victim = cluster.aFollower();
      fill(cluster, "before");
      long order = cluster.status(cluster.awaitLeader()).getCurrentOrder();
      await().until(() -> cluster.status(victim).getCurrentOrder() >= order);
      cluster.stop(victim);
      Path dir = cluster.dir(victim);
      Files.move(dir, folder.resolve("lost"));
      Formatting.founder(dir, cluster.id(), victim, cluster.members(), Profile.SMALL);
      var founding = DataDirectory.identify(dir).disk();

      cluster.start(victim);
      await().ignoreExceptions().until(() -> !DataDirectory.identify(dir).disk().equals(founding));
      awaitReturn(cluster, victim);
    }
  }

  @Test
  void aNodeFetchesItsStateWhereTheLogDoesNotTellIt() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3, TestCluster.keepingLogOf(16 << 10))) {
      int victim = cluster.aFollower();
      fill(cluster, "before");
      for (int node = 1; node <= 3; node++) {
        long _ = cluster.server(node).replica().journal().flush();
      }
      await().until(() -> cluster.status(victim).getLogBase() > 0);
      var before = DataDirectory.identify(cluster.dir(victim)).disk();
      cluster.stop(victim);
      Files.delete(cluster.dir(victim).resolve("state").resolve("CURRENT"));

      cluster.start(victim);
      awaitReturn(cluster, victim);
      assertThat(DataDirectory.identify(cluster.dir(victim)).disk())
          .as("its log is whole, and so are its votes")
          .isEqualTo(before);
    }
  }

  /** It is a voter with the disk that it has now, and has what is committed now. */
  private static void awaitReturn(TestCluster cluster, int node) {
    fill(cluster, "after");
    await()
        .until(() -> {
          Configuration now = cluster.server(node).replica().consensus().configuration();
          return now.isVoter(node)
              && now.names(node, DataDirectory.identify(cluster.dir(node)).disk());
        });
    long order = cluster.status(cluster.awaitLeader()).getCurrentOrder();
    await().until(() -> cluster.status(node).getCurrentOrder() >= order);
    ReadRequest read =
        ReadRequest.newBuilder().addKeys(bytes("before/7")).addKeys(bytes("after/7")).build();
    assertThat(cluster.stub(node).read(read).getRowsList()).hasSize(2);
  }

  private static void fill(TestCluster cluster, String prefix) {
    int leader = cluster.awaitLeader();
    for (int i = 0; i < 100; i++) {
      String value = String.valueOf(i).repeat(400);
      var _ = cluster.stub(leader).commit(commit(transaction(put(prefix + "/" + i, value))));
    }
  }

  /** As a start does that comes no further: it counts. */
  private static void openLog(Path dir) {
    if (RocksLog.open(dir) instanceof Opened.Clean(LogStore log, RecoveredState _)) {
      log.close();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }
}
