package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.proto.admin.v1.Add;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
      int former = newcomer % 3 + 1;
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
      await().until(() -> cluster.status(newcomer).getCurrentOrder() > order);
      assertThat(rows(cluster, newcomer)).isEqualTo(2);

      cluster.start(former);
      write(cluster, survivor, "while one of the former history is back");
      long last = cluster.status(survivor).getCurrentOrder();
      await().until(() -> cluster.status(newcomer).getCurrentOrder() == last);
      assertThat(cluster.status(former).getCurrentOrder()).isLessThanOrEqualTo(order);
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

  private static void write(TestCluster cluster, int leader, String key) {
    var _ = cluster.stub(leader).commit(commit(transaction(put(key, "value"))));
  }

  private static int rows(TestCluster cluster, int node) {
    ReadRequest read =
        ReadRequest.newBuilder().addKeys(bytes("before")).addKeys(bytes("after")).build();
    return cluster.stub(node).read(read).getRowsCount();
  }
}
