package dev.ordinal.examples;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both examples at once, in one cluster, and a second copy of one. */
class ExamplesIT {
  private static final int FIT_ON_ONE = 4;

  @TempDir private Path folder;

  @Test
  void schedulersThatWantTheSameInstancesKeepTheirPromises() {
    try (TestManager manager = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.connect(manager.storeAddresses());
        ClusterStore store = new ClusterStore(client)) {
      EcsClient ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      List.of("t2.micro", "t2.micro", "t2.small", "c5.large", "c5.large")
          .forEach(type -> manager.addInstance("default", type, "us-east-1a"));
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'hello', 'containerDefinitions': [
            {'name': 'hello', 'image': 'any', 'cpu': 256, 'memory': 100}]}
          """);
      bid(store, new Cheapest.Bid("night", "hello", 4, 230));
      bid(store, new Cheapest.Bid("miser", "hello", 1, 100));
      Policy byType =
          ByType.policy(
              IntStream.range(0, 10).mapToObj(i -> i + "=hello@t2.micro,c5.large").toList());
      try (Scheduler one = start(manager, "by-type", byType);
          Scheduler copy = start(manager, "by-type", byType);
          Scheduler cheapest = start(manager, "cheapest", Cheapest::wishes)) {
        await()
            .until(() ->
                store.latest().tasks("default").count() == 14
                    && store.latest().schedulers().size() == 3
                    && cheapest.waiting().containsKey("miser")
                    && placed(store.latest()) == 14);

        Catalog seen = store.current();
        assertThat(types(seen, "by-type")).containsOnlyKeys("t2.micro", "c5.large");
        assertThat(types(seen, "cheapest").keySet()).isSubsetOf("t2.micro", "t2.small");
        assertThat(tasksByInstance(seen).values()).allMatch(tasks -> tasks <= FIT_ON_ONE);
        assertThat(cheapest.waiting()).containsOnlyKeys("miser");
        assertThat(cheapest.waiting().get("miser")).contains("the scheduler did not choose it");
        assertThat(seen.schedulers())
            .extracting(SchedulerFigures::scheduler)
            .containsExactly("by-type", "by-type", "cheapest");
        assertThat(one.figures().tasks().placed() + copy.figures().tasks().placed()).isEqualTo(10);
      }
      await().until(() -> store.latest().schedulers().isEmpty());
    }
  }

  private static void bid(ClusterStore store, Cheapest.Bid bid) {
    String _ =
        store.change(draft -> {
          draft.put(Cheapest.BIDS, bid.name(), bid);
          return bid.name();
        });
  }

  private static Scheduler start(TestManager manager, String name, Policy policy) {
    return Scheduler.start(
        manager.storeAddresses(), new Scheduler.Identity(name, manager.realm(), "default"), policy);
  }

  /** How many all schedulers together say that they have placed. */
  private static long placed(Catalog seen) {
    return seen.schedulers().stream().mapToLong(each -> each.tasks().placed()).sum();
  }

  /** How many tasks of a scheduler are on instances of each type. */
  private static Map<String, Long> types(Catalog seen, String scheduler) {
    return seen.tasks("default")
        .map(Versioned::value)
        .filter(task -> scheduler.equals(task.startedBy()))
        .collect(groupingBy(task -> type(seen, task), counting()));
  }

  private static String type(Catalog seen, Task task) {
    return String.valueOf(
        seen.instanceState("default", task.instanceId())
            .orElseThrow()
            .forPlacement()
            .attribute("ecs.instance-type"));
  }

  private static Map<String, Long> tasksByInstance(Catalog seen) {
    return seen.tasks("default").collect(groupingBy(task -> task.value().instanceId(), counting()));
  }
}
