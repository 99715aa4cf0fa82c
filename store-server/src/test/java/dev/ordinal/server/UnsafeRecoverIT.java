package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.proto.admin.v1.Add;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.data.Replacement;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three members are gone for good, and a person decides that the third goes on. */
class UnsafeRecoverIT {

  @TempDir private Path folder;

  @Test
  void oneReplicaGoesOnWithAllThatItHadAndOthersJoinItsHistory() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3)) {
      int survivor = cluster.aFollower();
      Path older = folder.resolve("older");
      cluster.stop(survivor);
      copy(cluster.dir(survivor).resolve("state"), older);
      cluster.start(survivor);
      writeWhatWasRead(cluster, cluster.awaitLeader(), "before");
      int newcomer = survivor % 3 + 1;
      long order = cluster.status(cluster.awaitLeader()).getCurrentOrder();
      await().until(() -> cluster.status(survivor).getCurrentOrder() >= order);
      for (int node = 1; node <= 3; node++) {
        cluster.stop(node);
      }
      Folders.delete(cluster.dir(survivor).resolve("state"));
      Files.move(older, cluster.dir(survivor).resolve("state"));
      UUID first = DataDirectory.identify(cluster.dir(survivor)).historyId();

      recover(cluster, survivor);
      assertThat(DataDirectory.identify(cluster.dir(survivor)).historyId()).isEqualTo(first);
      recover(cluster, survivor, "--accept-loss");
      UUID second = DataDirectory.identify(cluster.dir(survivor)).historyId();
      assertThat(second).isNotEqualTo(first);

      cluster.start(survivor);
      assertThat(cluster.awaitLeader()).isEqualTo(survivor);
      write(cluster, survivor, "after");
      assertThat(rows(cluster, survivor)).isEqualTo(2);

      Folders.delete(cluster.dir(newcomer));
      format(cluster, newcomer, "--history", second.toString());
      cluster.join(newcomer, survivor);
      admit(cluster, survivor, newcomer);
      long last = write(cluster, survivor, "with the newcomer");
      await().until(() -> cluster.status(newcomer).getCurrentOrder() >= last);
      assertThat(rows(cluster, newcomer)).isEqualTo(2);
    }
  }

  @Test
  void noOrderIdOfTheLostCommitsIsGivenOutOrAcceptedAgain() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 3, TestCluster.withEtcd())) {
      int survivor = cluster.aFollower();
      long shared = write(cluster, cluster.awaitLeader(), "before");
      await().until(() -> cluster.status(survivor).getCurrentOrder() >= shared);
      cluster.stop(survivor);
      write(cluster, cluster.awaitLeader(), "lost");
      long saved = write(cluster, cluster.awaitLeader(), "lost");
      List.of(survivor % 3 + 1, (survivor + 1) % 3 + 1).forEach(cluster::stop);
      Path original = folder.resolve("original");
      copy(cluster.dir(survivor), original);

      long first = recoverAndWrite(cluster, survivor);
      assertThat(first).isGreaterThan(saved + Beginnings.ORDER_MARGIN);
      assertThat(rows(cluster, survivor)).isEqualTo(2);
      for (int more = 0; more < 5; more++) {
        write(cluster, survivor, "after");
      }
      List.of(shared, saved).forEach(order -> assertRefused(cluster, survivor, order));

      cluster.stop(survivor);
      long second = recoverAndWrite(cluster, survivor);
      assertThat(second).isGreaterThan(first + 5);
      assertRefused(cluster, survivor, first);

      cluster.stop(survivor);
      Folders.delete(cluster.dir(survivor));
      Files.move(original, cluster.dir(survivor));
      assertThat(recoverAndWrite(cluster, survivor)).as("started over").isGreaterThan(second);
      assertRefused(cluster, survivor, second);
    }
  }

  private static long recoverAndWrite(TestCluster cluster, int node) {
    recover(cluster, node, "--accept-loss");
    cluster.start(node);
    return write(cluster, cluster.awaitLeader(), "after");
  }

  private static void assertRefused(TestCluster cluster, int node, long order) {
    var store = cluster.stub(node);
    ReadRequest.Builder read = ReadRequest.newBuilder().addKeys(bytes("after"));
    long history = store.read(read.build()).getHistory();
    var guarded = transaction(put("after", "stale")).setHistory(history).setReadOrder(order);
    var after = SubscribeRequest.newBuilder().setAfterOrder(order).build();
    var range = RangeRequest.newBuilder().setKey(bytes("after")).setRevision(order).build();

    assertThatThrownBy(() -> store.read(read.setAt(order).build()))
        .hasMessageContaining("no longer retained");
    assertThatThrownBy(() -> store.subscribe(after).next()).hasMessageContaining("OUT_OF_RANGE");
    assertThatThrownBy(() -> store.commit(commit(guarded))).hasMessageContaining("is older than");
    assertThatThrownBy(() -> KVGrpc.newBlockingStub(cluster.etcdChannel(node)).range(range))
        .hasMessageContaining("has been compacted");
  }

  @Test
  void aRecoveryThatWasInterruptedWhileItMovedTheStateIsCompleted() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 1)) {
      write(cluster, cluster.awaitLeader(), "before");
      cluster.stop(1);
      recover(cluster, 1, "--accept-loss");
      UUID history = DataDirectory.identify(cluster.dir(1)).historyId();
      Files.move(cluster.dir(1).resolve("state"), cluster.dir(1).resolve("successor"));
      Files.createFile(cluster.dir(1).resolve("recovery.begun"));
      assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("has not finished");

      assertThat(recoverAndWrite(cluster, 1)).isGreaterThan(Beginnings.ORDER_MARGIN);
      assertThat(DataDirectory.identify(cluster.dir(1)).historyId()).isEqualTo(history);
      assertThat(rows(cluster, 1)).isEqualTo(2);
    }
  }

  @Test
  void aFormerMemberThatReachesTheSurvivorStopsForGood() {
    TestCluster cluster = TestCluster.start(folder, 3);
    try {
      write(cluster, cluster.awaitLeader(), "before");
      List.of(1, 2, 3).forEach(cluster::stop);
      recoverAndWrite(cluster, 1);
      cluster.start(2);
      await()
          .untilAsserted(() ->
              assertThatThrownBy(cluster::requireHealthy)
                  .hasMessageContaining("recovered without this replica"));
      cluster.stop(1);

      String dir = cluster.dir(2).toString();
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> cluster.start(2)).isInstanceOf(Replacement.Replaced.class));
      assertThat(ServerMain.run(new String[] {"unsafe-recover", "--dir", dir, "--accept-loss"}))
          .isEqualTo(ServerExit.OTHER_OWNER.code());
    } finally {
      assertThatThrownBy(cluster::close).hasCauseInstanceOf(Replacement.Replaced.class);
    }
  }

  private static void recover(TestCluster cluster, int node, String... more) {
    run("unsafe-recover", cluster.dir(node), more);
  }

  private static void format(TestCluster cluster, int node, String... more) {
    String[] who = {
      "--join",
      "--node",
      String.valueOf(node),
      "--cluster",
      cluster.id().toString(),
      more[0],
      more[1]
    };
    run("format", cluster.dir(node), who);
  }

  private static void run(String verb, Path dir, String... more) {
    String[] arguments = new String[3 + more.length];
    arguments[0] = verb;
    arguments[1] = "--dir";
    arguments[2] = dir.toString();
    System.arraycopy(more, 0, arguments, 3, more.length);
    assertThat(ServerMain.run(arguments)).isEqualTo(ServerExit.OK.code());
  }

  /** Asked again until the newcomer is connected. */
  private static void admit(TestCluster cluster, int leader, int newcomer) {
    ChangeMembersRequest wish =
        ChangeMembersRequest.newBuilder().setAdd(Add.newBuilder().setNode(newcomer)).build();
    await()
        .ignoreExceptions()
        .until(() ->
            AdminGrpc.newBlockingStub(cluster.channel(leader))
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .changeMembers(wish)
                    .getConfiguration()
                > 0);
  }

  /** Its verdict depends on the history that it has read in. */
  private static void writeWhatWasRead(TestCluster cluster, int leader, String key) {
    ReadReply read =
        cluster.stub(leader).read(ReadRequest.newBuilder().addKeys(bytes(key)).build());
    var _ =
        cluster
            .stub(leader)
            .commit(
                commit(
                    transaction(put(key, "value"))
                        .setHistory(read.getHistory())
                        .setReadOrder(read.getOrder())));
  }

  /** As a crash would leave it: behind the log. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  private static long write(TestCluster cluster, int leader, String key) {
    var reply = cluster.stub(leader).commit(commit(transaction(put(key, "value"))));
    return reply.getCommitted().getOrder();
  }

  private static int rows(TestCluster cluster, int node) {
    ReadRequest read =
        ReadRequest.newBuilder().addKeys(bytes("before")).addKeys(bytes("after")).build();
    return cluster.stub(node).read(read).getRowsCount();
  }
}
