package dev.ordinal.manager.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.console.view.ArchiveViews;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager starts on the stopped tasks that release 0.4.0 has left. */
@Tag("history")
class ArchiveMigrationIT {
  private static final int COPIES = 21_000;

  @TempDir private Path folder;

  @Test
  void theTasksAreArchivedBeforeTheMirrorLoadsAndStayVisible() {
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
      try (Manager second = first.another();
          ClusterStore store = new ClusterStore(client)) {
        assertThat(store.current().tasks("default").count()).isEqualTo(1_000);
        assertThat(new ArchiveViews(store.latest(), "default").tasks("family:short", 500).items())
            .hasSize(25);
        String manager = "--manager=http://127.0.0.1:" + second.port();
        assertThat(cluster("usage", "--format=csv", manager)).contains("default,21001,");
        assertThat(cluster("why", id(0), manager)).contains("stopped");
        String addresses = "--addresses=" + String.join(",", first.storeAddresses());
        assertThat(cluster("history", "--mib=5", addresses)).contains("20,001", "limit   5 MiB");
        await().until(() -> Archive.size(store.latest(), ArchiveKeys.BYTES) <= 5 << 20);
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
    int _ = ClusterMain.line().setOut(new PrintWriter(out, true)).execute(words);
    return out.toString();
  }
}
