package dev.ordinal.batch.protocol;

import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Task;
import dev.ordinal.proto.scheduler.v1.Use;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes what jobs and instances use to the log of a scheduler. */
final class UseFeed {
  private final StateLog log;
  private Set<StateLog.Subject> shown = Set.of();

  UseFeed(StateLog log) {
    this.log = log;
  }

  /** Replaces all figures. The samples are by the ID of their task. */
  void update(
      Catalog seen, String cluster, Collection<UnitStatus> units, Map<String, TaskUsage> samples) {
    Map<StateLog.Subject, Use> known = new LinkedHashMap<>();
    if (!samples.isEmpty()) {
      units.stream()
          .filter(each -> each.phase() == UnitStatus.Phase.RUNNING)
          .flatMap(each -> sum(each.unit().id(), each.live(), samples).stream())
          .forEach(use -> known.put(new StateLog.Subject(StateLog.Kind.JOB_USE, use.getId()), use));
      seen.fleet(cluster).instances().stream()
          .flatMap(each ->
              sum(
                  each.id(),
                  seen.tasksOn(cluster, each.id()).stream().map(Versioned::value).toList(),
                  samples)
                  .stream())
          .forEach(
              use -> known.put(new StateLog.Subject(StateLog.Kind.INSTANCE_USE, use.getId()), use));
    }
    Sets.union(shown, known.keySet())
        .forEach(subject -> log.put(subject, known.get(subject), seen.order()));
    shown = known.keySet();
  }

  private static Optional<Use> sum(String id, List<Task> tasks, Map<String, TaskUsage> samples) {
    List<TaskUsage> found =
        tasks.stream().flatMap(task -> Stream.ofNullable(samples.get(task.id()))).toList();
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Use.Builder use =
        Use.newBuilder()
            .setId(id)
            .setMeasured(found.size())
            .setUnmeasured(tasks.size() - found.size())
            .setCpu(Ints.saturatedCast(found.stream().mapToLong(TaskUsage::cpu).sum()))
            .setMemory(
                Ints.saturatedCast(found.stream().mapToLong(TaskUsage::memoryMebibytes).sum()));
    List<TaskUsage.OfGpus> gpus =
        found.stream().flatMap(each -> Stream.ofNullable(each.gpu())).toList();
    if (gpus.size() == tasks.stream().filter(task -> !task.gpuIds().isEmpty()).count()) {
      gpus.stream()
          .reduce(TaskUsage.OfGpus::plus)
          .ifPresent(all -> {
            all.knownMilli().ifPresent(milli -> use.setGpuMilli(Ints.saturatedCast(milli)));
            use.setGpuMemory(Ints.saturatedCast(all.memory()));
          });
    }
    return Optional.of(use.build());
  }
}
