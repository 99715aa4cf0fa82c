package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.DirectApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Creates a cluster, and changes it in a seeded sequence. */
public final class RandomChanges {
  public static final String CLUSTER = "changing";
  public static final Shelf<String> NOTES = new Shelf<>("random-notes", String.class);

  private final DirectApi api;
  private final Random random;
  private final List<String> instances = new ArrayList<>();

  public RandomChanges(DirectApi api, long seed) {
    this.api = api;
    this.random = new Random(seed);
    api.call("CreateCluster", "{'clusterName': '%s'}".formatted(CLUSTER));
    api.define("app", 10);
    api.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [{'name': 'app', 'image': 'any', 'memory': 10,
          'portMappings': [{'containerPort': 80, 'hostPort': 80}]}]}
        """);
    call(
        "CreateService", "'serviceName': '%s', 'taskDefinition': 'app', 'desiredCount': 0", "shop");
  }

  public void next() {
    change(instances.size() < 3 ? 0 : random.nextInt(16));
  }

  private void change(int kind) {
    switch (kind) {
      case 0 -> instances.add(api.addInstance(CLUSTER, "zone-" + random.nextInt(2), 100));
      case 1, 2 ->
          api.run(
              CLUSTER,
              "'taskDefinition': '%s', 'count': 3, 'group': 'g%d'"
                  .formatted(kind == 1 ? "app" : "web", random.nextInt(3)));
      case 3, 4 -> onTask(id -> api.report(CLUSTER, id, "RUNNING"));
      case 5 -> onTask(id -> api.report(CLUSTER, id, "STOPPED"));
      case 6 -> onTask(id -> call("StopTask", "'task': '%s'", id));
      case 7 -> api.store().forget(new Moment(random.nextBoolean() ? 0 : Long.MAX_VALUE));
      case 8 -> onInstance(id -> api.presence().gone(CLUSTER, id, "test"));
      case 9 -> onInstance(id -> api.presence().connected(CLUSTER, id, "test"));
      case 10 ->
          onInstance(
              id -> call("PutAttributes", "'attributes': [{'name': 'new', 'targetId': '%s'}]", id));
      case 11 ->
          call("UpdateService", "'service': 'shop', 'desiredCount': %s", "" + random.nextInt(99));
      case 12 -> api.define("app", 10);
      case 13 ->
          api.store()
              .update(draft -> draft.put(NOTES, "n" + random.nextInt(2), "" + random.nextInt()));
      case 14 -> api.store().update(draft -> draft.delete(NOTES, "n" + random.nextInt(2)));
      default ->
          onInstance(id -> {
            call("DeregisterContainerInstance", "'containerInstance': '%s', 'force': true", id);
            instances.remove(id);
            change(0);
          });
    }
  }

  private void call(String operation, String fields, String id) {
    api.call(operation, "{'cluster': '" + CLUSTER + "', " + fields.replace("%s", id) + "}");
  }

  private void onInstance(Consumer<String> change) {
    change.accept(instances.get(random.nextInt(instances.size())));
  }

  private void onTask(Consumer<String> change) {
    List<String> ids = api.store().current().tasks(CLUSTER).map(task -> task.value().id()).toList();
    if (!ids.isEmpty()) {
      change.accept(ids.get(random.nextInt(ids.size())));
    }
  }
}
