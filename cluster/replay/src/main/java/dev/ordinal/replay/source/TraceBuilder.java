package dev.ordinal.replay.source;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the tasks of a file, and leaves out those that cannot run. Those would wait for ever
 * under any scheduler, and hide all differences.
 */
final class TraceBuilder {
  private final List<TraceInstance> instances;

  /** How many instances have each capacity and GPU model. */
  private final Map<Kind, Integer> kinds = new HashMap<>();

  private final List<TraceTask> kept = new ArrayList<>();
  private final List<TraceTask> tooLarge = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private long rowsWithoutWork;

  private record Kind(Resources capacity, String gpuModel) {
    static Kind of(TraceInstance instance) {
      return new Kind(instance.capacity(), instance.gpuModel());
    }

    /** Returns how many such tasks fit on an empty instance. */
    long room(Demand demand) {
      GpuNeed gpu = demand.gpu();
      if (!gpu.models().isEmpty() && !gpu.models().contains(gpuModel)) {
        return 0;
      }
      long onGpus =
          gpu.isShare()
              ? capacity.gpuMilli() / Gpu.WHOLE * (Gpu.WHOLE / gpu.milli())
              : times(capacity.gpuMilli(), gpu.totalMilli());
      return Math.min(
          onGpus,
          Math.min(times(capacity.cpu(), demand.cpu()), times(capacity.memory(), demand.memory())));
    }

    private static long times(long there, long needed) {
      return needed == 0 ? JobRequest.GANG_MAX : Math.min(JobRequest.GANG_MAX, there / needed);
    }
  }

  TraceBuilder(List<TraceInstance> instances) {
    this.instances = instances;
    instances.forEach(each -> kinds.merge(Kind.of(each), 1, Integer::sum));
  }

  /** Returns the number of tasks so far. */
  int size() {
    return kept.size() + tooLarge.size();
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  /** Notes the columns or fields that have values, but no meaning in a replay. */
  void noteUnused(List<String> names) {
    if (!names.isEmpty()) {
      note("A replay does not use these columns: %s.".formatted(String.join(", ", names)));
    }
  }

  /** Counts a job that never ran, or whose size or run time is not known. */
  void skip() {
    rowsWithoutWork++;
  }

  void add(TraceTask task) {
    Trace.requireTasksWithinLimit(size() + 1L);
    (fits(task) ? kept : tooLarge).add(task);
  }

  /** Adds the task of each row. Its columns become tags, unless they are {@code used}. */
  void addRows(Map<CsvRow, TraceTask> tasks, Set<String> used) throws MalformedCsvException {
    if (!tasks.isEmpty()) {
      FurtherColumns further = FurtherColumns.ofTasks(List.copyOf(tasks.keySet()), used, this);
      for (Map.Entry<CsvRow, TraceTask> each : tasks.entrySet()) {
        add(further.tag(each.getValue(), each.getKey()));
      }
    }
  }

  Stream<String> gpuModels() {
    return instances.stream().map(TraceInstance::gpuModel).distinct();
  }

  private boolean fits(TraceTask task) {
    return fits(task.demand(), task.terms().count());
  }

  private boolean fits(Demand demand, int count) {
    long room =
        kinds.entrySet().stream()
            .mapToLong(each -> each.getValue() * each.getKey().room(demand))
            .sum();
    return count <= Math.min(room, JobRequest.GANG_MAX);
  }

  /**
   * Returns the fewest equal tasks into which a job of this total size must be divided, so that
   * they fit the empty cluster.
   */
  int tasksFor(Resources total) {
    return IntStream.rangeClosed(1, JobRequest.GANG_MAX)
        .filter(count -> fits(part(total, count), count))
        .findFirst()
        .orElse(1);
  }

  /** Returns the demand of one of so many tasks. GPUs are whole, so their number is rounded up. */
  static Demand part(Resources total, int count) {
    int gpus = Math.toIntExact(Math.ceilDiv(total.gpuMilli(), (long) Gpu.WHOLE * count));
    return new Demand(
        Math.ceilDiv(total.cpu(), count),
        Math.ceilDiv(total.memory(), count),
        gpus == 0 ? GpuNeed.NONE : GpuNeed.whole(gpus));
  }

  /**
   * Returns the trace.
   *
   * @param tasks the name of the file with the tasks
   * @param nodes that of the instances, or a description of them
   */
  Trace build(String tasks, String nodes) {
    if (kept.isEmpty()) {
      throw new IllegalArgumentException(
          tooLarge.isEmpty()
              ? "%s has no job with a size and a run time".formatted(tasks)
              : "no task of %s fits on a node of %s; check the units of both"
                  .formatted(tasks, nodes));
    }
    if (!tooLarge.isEmpty()) {
      note(
          String.format(
              Locale.ROOT,
              "Tasks that do not fit the empty cluster%s are left out: %,d,"
                  + " the first being %s. They are %s.",
              tooLarge.stream().anyMatch(task -> task.terms().count() > JobRequest.GANG_MAX)
                  ? ", and gangs of over " + JobRequest.GANG_MAX + ","
                  : "",
              tooLarge.size(),
              tooLarge.getFirst().name(),
              partLeftOut()));
    }
    if (rowsWithoutWork > 0) {
      note(
          String.format(
              Locale.ROOT,
              "Jobs that never ran, or have no known size or run time, are left out: %,d of %,d.",
              rowsWithoutWork,
              rowsWithoutWork + size()));
    }
    return new Trace(tasks + " on " + nodes, instances, kept, Trace.NEVER, List.copyOf(notes));
  }

  /** Work is size times duration. If some task never ends, only the sizes count. */
  private String partLeftOut() {
    List<TraceTask> all = Stream.concat(kept.stream(), tooLarge.stream()).toList();
    boolean hasGpus = all.stream().anyMatch(task -> task.demand().gpu().count() > 0);
    boolean isTimed = all.stream().noneMatch(task -> task.duration() == Trace.NEVER);
    List<String> parts =
        new ArrayList<>(List.of(percent(all, Resources::cpu, isTimed) + " of the CPU"));
    if (hasGpus) {
      parts.add(percent(all, Resources::gpuMilli, isTimed) + " of the GPU");
    }
    return String.join(" and ", parts) + (isTimed ? " time" : " demand");
  }

  private String percent(List<TraceTask> all, ToLongFunction<Resources> resource, boolean isTimed) {
    ToDoubleFunction<TraceTask> work =
        task ->
            (double) resource.applyAsLong(task.demand().resources())
                * task.terms().count()
                * (isTimed ? Math.min(task.duration(), task.terms().limitMillis()) : 1);
    double whole = all.stream().mapToDouble(work).sum();
    return String.format(
        Locale.ROOT,
        "%.1f %%",
        whole == 0 ? 0 : 100 * tooLarge.stream().mapToDouble(work).sum() / whole);
  }
}
