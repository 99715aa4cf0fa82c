package dev.ordinal.replay.source;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
  private final Tally tally = new Tally();

  /** Holds the first team of each share. */
  private final Map<String, String> teams = new HashMap<>();

  /** Holds the GPU models that tasks need, and no instance has. */
  private final Set<String> missingModels = new TreeSet<>();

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

  /** See {@link Tally#count}. */
  void count(String kind, String name) {
    tally.count(kind, name);
  }

  /** Returns the share of a team, whose name is any text; null if that is empty. */
  @Nullable String share(String team) {
    String share = Terms.shareOf(team);
    if (share != null && !teams.computeIfAbsent(share, _ -> team).equals(team)) {
      note("'%s' and '%s' count as one share, %s.".formatted(teams.get(share), team, share));
    }
    return share;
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
    for (String model : task.demand().gpu().models()) {
      if (gpuModels().noneMatch(model::equals)) {
        missingModels.add(model);
      }
    }
    if (task.duration() != Trace.NEVER && task.duration() > task.terms().limitMillis()) {
      count(
          "Tasks that ran longer than their time limit, at which a replay stops them", task.name());
    }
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
    return kinds.keySet().stream().map(Kind::gpuModel).distinct().sorted();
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

  /** A job as this many equal tasks. */
  record Gang(Demand demand, int count) {}

  /**
   * Divides the total size of a job evenly, and counts what that changes.
   *
   * @param models the GPU models that will do; empty: any
   * @param nodes the job had this many; 0: take the fewest tasks that fit the empty cluster
   */
  Gang divide(String job, Resources total, List<String> models, int nodes) {
    int count =
        nodes > 0
            ? nodes
            : IntStream.rangeClosed(1, JobRequest.GANG_MAX)
                .filter(tasks -> fits(part(total, models, tasks), tasks))
                .findFirst()
                .orElse(1);
    Demand part = part(total, models, count);
    if (part.gpu().totalMilli() * count > total.gpuMilli()) {
      count("Jobs that get more GPUs than they had, because their tasks must be equal", job);
    }
    if (nodes > 1 && kinds.keySet().stream().anyMatch(kind -> kind.room(part) > 1)) {
      count("Jobs that had several nodes, but whose tasks may share a node in a replay", job);
    }
    return new Gang(part, count);
  }

  /**
   * Returns the demand of one of this many tasks. GPUs are whole, so their number is rounded up.
   */
  private static Demand part(Resources total, List<String> models, int count) {
    int gpus = Math.toIntExact(Math.ceilDiv(total.gpuMilli(), (long) Gpu.WHOLE * count));
    return new Demand(
        Math.ceilDiv(total.cpu(), count),
        Math.ceilDiv(total.memory(), count),
        gpus == 0 ? GpuNeed.NONE : GpuNeed.whole(gpus).ofModels(models));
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
              : "no task of %s fits on a node of %s; check the units of both%s"
                  .formatted(tasks, nodes, missingModels().map(". "::concat).orElse("")));
    }
    tally.notes().forEach(this::note);
    missingModels().ifPresent(this::note);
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

  private Optional<String> missingModels() {
    return missingModels.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Tasks ask for GPU models that no node has in its column model: %s."
                .formatted(String.join(", ", missingModels)));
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
