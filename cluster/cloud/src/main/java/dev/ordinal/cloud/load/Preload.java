package dev.ordinal.cloud.load;

import com.google.common.collect.Lists;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.Rules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes the tasks of services into the store as already running, which saves the report and the
 * second version of each. It fills one instance after the other, so that every agent gets its tasks
 * in one message, and every index rebuilds an instance once.
 */
final class Preload implements AutoCloseable {
  /** In one transaction. */
  private static final int BATCH = 200;

  private static final TaskReport RUNNING =
      new TaskReport(
          TaskStatus.RUNNING,
          null,
          List.of(
              new TaskReport.OfContainer(
                  LoadFleet.APP, TaskStatus.RUNNING, null, null, List.of())));

  private final ClusterStore store;
  private final Engine engine;
  private final TaskDefinition definition;
  private final List<String> instances;
  private final Moment longAgo =
      new Moment(System.currentTimeMillis() - Duration.ofHours(1).toMillis());

  /**
   * @param addresses replicas of a store with the cluster of a {@link LoadFleet}
   */
  Preload(List<String> addresses) {
    this.store = ClusterStore.connect(addresses, "preload");
    Catalog seen = store.latest();
    this.definition = seen.usableDefinition(LoadFleet.APP);
    List<String> arn = List.of(definition.taskDefinitionArn().split(":", -1));
    this.engine = new Engine(store, new Realm(arn.get(3), arn.get(4)));
    this.instances =
        seen.instanceStates(LoadFleet.CLUSTER).stream().map(InstanceState::id).toList();
  }

  /**
   * Gives these services all tasks that they want, each spread over the instances. No scheduler may
   * run meanwhile.
   */
  void fill(List<String> services) {
    Catalog seen = store.current();
    List<TaskTemplate> tasks = new ArrayList<>();
    for (String name : services) {
      Service service = seen.service(LoadFleet.CLUSTER, name).orElseThrow();
      tasks.addAll(Collections.nCopies(service.desiredCount(), template(service)));
    }
    List<Integer> byInstance =
        IntStream.range(0, tasks.size())
            .boxed()
            .sorted(Comparator.comparingInt(number -> number % instances.size()))
            .toList();
    for (List<Integer> batch : Lists.partition(byInstance, BATCH)) {
      write(batch.stream().map(number -> running(tasks.get(number), number)).toList());
    }
    // A launch counts its task as pending.
    store.update(draft -> {
      draft.count(LoadFleet.CLUSTER, ClusterCounter.PENDING, -tasks.size());
      draft.count(LoadFleet.CLUSTER, ClusterCounter.RUNNING, tasks.size());
    });
  }

  private TaskTemplate template(Service service) {
    Rules rules = new Rules(service.group(), List.of(), false, List.of());
    return TaskTemplate.of(
        LoadFleet.CLUSTER, definition, rules, service.deployments().getFirst().id());
  }

  private void write(List<Launch> launches) {
    if (!store.launch(store.latest(), launches, true)) {
      throw new IllegalStateException(
          "the preload is refused: an agent is lost, or the instances are full");
    }
  }

  private Launch running(TaskTemplate tasks, int number) {
    String instance = instances.get(number % instances.size());
    Launch pending = engine.launch(tasks, TaskTemplate.id("preload", number), List.of(instance));
    Task task = pending.places().getFirst();
    Task.Progress started = new ReportReading(definition).after(task, RUNNING, longAgo);
    return new Launch(List.of(task.with(started)), pending.need(), false, false);
  }

  @Override
  public void close() {
    store.close();
  }
}
