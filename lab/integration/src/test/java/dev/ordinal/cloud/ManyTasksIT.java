package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.terminal.Screen;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tables stay short in a large cluster. {@code -Dordinal.tasks=100000} prints how long they take.
 */
class ManyTasksIT {
  private static final int TASKS = Integer.getInteger("ordinal.tasks", 300);

  @Test
  void aTableHasFiftyRowsAndItsIdsNameOneTaskEach(@TempDir Path folder) {
    try (TestManager manager = TestManager.start(folder)) {
      fill(manager);
      ClusterVerbs verbs = new ClusterVerbs("http://127.0.0.1:" + manager.port());
      for (String verb : List.of("tasks", "tasks", "services", "instances", "why 00000002")) {
        long begun = System.nanoTime();
        assertThat(onTerminal(verbs, verb.split(" ")).lines()).hasSizeLessThanOrEqualTo(51);
        System.out.printf("%s: %d ms%n", verb, (System.nanoTime() - begun) / 1_000_000);
      }

      assertThat(onTerminal(verbs, "tasks"))
          .contains("00000001-0000 ", "00000001-0001 ", "00000002 ");
      assertThat(verbs.run("why", "00000001").err()).contains("Several task IDs begin with");
    }
  }

  private static String onTerminal(ClusterVerbs verbs, String... words) {
    return Screen.runForCaller(200, () -> verbs.out(words));
  }

  /** Stores copies of one task. The first two have the same short ID. */
  private static void fill(TestManager manager) {
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'f', 'containerDefinitions': [{'name': 'c', 'image': 'i', 'memory': 8}]}");
    try (FakeInstance _ = new FakeInstance(manager.port(), "default", "");
        OrdinalClient client = OrdinalClient.connect(manager.storeAddresses())) {
      String id = Realm.name(Realm.Kind.TASK, ecs.run("{'taskDefinition': 'f'}"));
      String row =
          client
              .snapshot(Consistency.linearizable())
              .get(Key.of("ecs/tasks/default/" + id))
              .orElseThrow()
              .value()
              .text();
      for (int from = 0; from < TASKS; from += 100) {
        Transaction.Builder copies = Transaction.blind();
        for (int i = from; i < from + 100; i++) {
          String copy = "%08x-%04d".formatted(Math.max(i, 1), i % 2);
          copies.put(Key.of("ecs/tasks/default/" + copy), Value.of(row.replace(id, copy)));
        }
        assertThat(client.commit(copies.build())).isInstanceOf(Outcome.Committed.class);
      }
    }
  }
}
