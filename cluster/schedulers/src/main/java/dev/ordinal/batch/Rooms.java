package dev.ordinal.batch;

import com.google.common.collect.Maps;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.batch.plan.Resident;
import dev.ordinal.batch.plan.Room;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.RecentFailures;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.placement.Held;
import dev.ordinal.manager.placement.Needs;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what the queue's planner needs to know about a cluster. */
final class Rooms {
  private Rooms() {}

  /** The total of all instances. It looks at each. */
  static Amount capacity(Catalog seen, String cluster) {
    return seen.instanceStatesFrom(cluster, "")
        .map(InstanceState::instance)
        .filter(ContainerInstance::isRegistered)
        .map(each -> new Amount(each.registered(Resource.CPU), each.registered(Resource.MEMORY)))
        .reduce(Amount.NONE, Amount::plus);
  }

  static Room of(Catalog seen, String cluster, Amount capacity, Moment now) {
    SortedMap<String, SortedMap<String, Amount>> held = new TreeMap<>();
    seen.held(cluster)
        .forEach((group, rooms) ->
            Job.nameIn(group)
                .ifPresent(
                    job -> held.put(job, new TreeMap<>(Maps.transformValues(rooms, Held::room)))));
    return new Room(
        seen.fleet(cluster),
        capacity,
        held,
        instance ->
            seen.tasksOn(cluster, instance).stream()
                .flatMap(task -> resident(seen, task.value()).stream())
                .toList(),
        definition -> RecentFailures.in(seen, cluster).count(definition, now));
  }

  /** Anybody can start a task in a job's group, so the job must know it. */
  private static Optional<Resident> resident(Catalog seen, Task task) {
    Optional<String> job = Job.nameIn(task.group());
    Optional<Integer> number = job.flatMap(_ -> TaskSettings.numberOf(task));
    return number
        .flatMap(each -> JobRows.slice(seen, Slice.Id.ofTask(job.orElseThrow(), each)))
        .filter(slice ->
            number.get() < slice.job().wish().count()
                && task.id().equals(slice.part(number.get()).task()))
        .map(slice ->
            new Resident(
                slice.job(),
                number.get(),
                Needs.of(task, seen.definition(task.taskDefinitionArn()).orElseThrow()),
                task.gpuIds(),
                task.progress().desiredStatus() == TaskStatus.STOPPED));
  }
}
