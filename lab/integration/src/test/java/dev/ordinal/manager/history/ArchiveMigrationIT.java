package dev.ordinal.manager.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.console.cluster.view.ArchiveViews;
import dev.ordinal.console.cluster.view.TaskDetail;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager starts on the stopped tasks of a store that had no archive. */
@Tag("history")
class ArchiveMigrationIT {
  private static final int COPIES = 21_000;

  @TempDir private Path folder;

  @Test
  void theTasksAreArchivedBeforeTheMirrorLoadsAndStayVisible() throws Exception {
    try (TestManager first = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.connect(first.storeAddresses())) {
      Row row = runOneTask(first, client);
      first.stopManager();
      String old =
          row.value()
              .text()
              .replaceAll("(?<=At\":)\\d+", Long.toString(System.currentTimeMillis() - 60_000));
      for (int from = 0; from < COPIES; from += 1_000) {
        Transaction.Builder copies = Transaction.blind();
        IntStream.range(from, from + 1_000)
            .mapToObj(ArchiveMigrationIT::id)
            .forEach(id ->
                copies.put(
                    Keys.TASKS.key("default", id),
                    Value.of(old.replace(Keys.last(row.key()), id))));
        assertThat(client.commit(copies.build())).isInstanceOf(Outcome.Committed.class);
      }
      assertThat(
              client
                  .commit(Transaction.blind().delete(Key.of("ecs/migration/last")).build())
                  .isCommitted())
          .isTrue();
      try (Manager second = first.another();
          ClusterStore store = new ClusterStore(client)) {
        assertThat(store.current().tasks("default").count()).isEqualTo(1_000);
        assertThat(new ArchiveViews(store.latest(), "default").tasks("family:short", 500).items())
            .hasSize(25);
        assertThat(TaskDetail.of(store.latest(), "default", id(0)).orElseThrow().key())
            .isEqualTo("ecs/~archive/tasks/default/" + id(0));
        String manager = "--manager=http://127.0.0.1:" + second.port();
        assertThat(cluster("usage", "--format=csv", manager)).contains("default,21001,");
        assertThat(cluster("usage", "--since=2", "--format=csv", manager))
            .contains("default,21001,");
        assertThat(cluster("usage", "--since=36h", manager)).contains("'36h' must be whole days");
        assertThat(cluster("why", id(0), manager)).contains("stopped");
        String addresses = "--addresses=" + String.join(",", first.storeAddresses());
        assertThat(cluster("history", "--mib=5", addresses)).contains("20,001", "limit   5 MiB");
        await().until(() -> Archive.size(store.latest(), ArchiveKeys.BYTES) <= 5 << 20);
        await().until(() -> cluster("history", addresses).contains("The archive was full"));
        assertThat(cluster("usage", "--format=json", "--by=day", manager)).contains("21001");
      }
    }
  }

  private static String id(int number) {
    return new UUID(0, number).toString();
  }

  private static Row runOneTask(TestManager manager, OrdinalClient client) {
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'short', 'containerDefinitions': [{'name': 'c', 'image': 'a', 'memory': 8}]}");
    manager.addInstance("default", "t2.micro", "us-east-1a");
    String arn =
        ecs.call("RunTask", "{'taskDefinition': 'short'}").at("/tasks/0/taskArn").asString();
    ecs.call("StopTask", "{'task': '%s'}".formatted(arn));
    return await()
        .until(
            () -> client.snapshot().scan(Keys.TASKS.under()).findAny().orElseThrow(),
            row -> row.value().text().contains("\"stoppedAt\""));
  }

  private static String cluster(String... words) {
    StringWriter out = new StringWriter();
    int _ =
        ClusterMain.line()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(out, true))
            .execute(words);
    return out.toString();
  }

  @Test
  void aFullStoreStillDeletesExpiredTasksInAndOutsideTheArchive() {
    try (TestManager manager = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        ClusterStore store = new ClusterStore(client)) {
      Row row = runOneTask(manager, client);
      manager.stopManager();
      new TaskRemoval(new DirectStore(client))
          .archive(EndedTask.in(store.current(), "default").toList());
      Value copy = Value.of(row.value().text().replace(Keys.last(row.key()), id(0)));
      store.update(draft -> draft.writes().put(Keys.TASKS.key("default", id(0)), copy));
      fill(client);

      assertThat(store.forget(new Moment(Long.MAX_VALUE))).isEqualTo(2);
      assertThat(Archive.including(store.current()).tasks("default")).isEmpty();
    }
  }

  private static void fill(OrdinalClient client) {
    Random random = new Random(1);
    byte[] bytes = new byte[128 << 10];
    for (int number = 0; number < 256; number++) {
      random.nextBytes(bytes);
      assertThat(
              client
                  .commit(
                      Transaction.blind().put(Key.of("data/" + number), Value.of(bytes)).build())
                  .isCommitted())
          .isTrue();
    }
    await()
        .ignoreExceptionsInstanceOf(OrdinalException.class)
        .untilAsserted(() -> client.admin().retention().setQuota(16L << 20));
    Transaction probe = Transaction.blind().put(Key.of("probe"), Value.of("")).build();
    await()
        .until(() ->
            client.commit(probe) instanceof Outcome.NotAccepted refused && refused.isStoreFull());
  }
}
