package dev.ordinal.replay.measure;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes a {@link Report}. Real and simulated runs are measured alike. */
public final class Measures {
  /** People can compare this many. */
  public static final int CLASSES_SHOWN = 8;

  private static final String OTHER_CLASSES = "(others)";
  private static final int STEPS_MAX = 1_000;
  private static final long SECOND = 1_000;

  private final Trace trace;
  private final Set<String> largestClasses;

  /** It depends on the trace alone: over a whole run, all schedulers allocate the same sum. */
  private final long window;

  private final long horizon;
  private final long step;

  private Measures(Trace trace, List<RunHistory> runs, int classesMax) {
    this.trace = trace;
    this.largestClasses = largestClasses(trace, classesMax);
    boolean hasEnd = trace.end() != Trace.NEVER;
    this.window = hasEnd ? Math.max(1, trace.end()) : trace.lastArrival() + SECOND;
    long busy = runs.stream().mapToLong(Measures::nearlyAllStarted).reduce(window, Math::max);
    this.horizon = hasEnd ? window : busy + busy / 5;
    this.step = Math.ceilDiv(horizon, STEPS_MAX);
  }

  /**
   * The trace must have a task that is not pinned.
   *
   * @param classesMax further classes are reported as one
   */
  public static Report of(Trace trace, long seed, List<RunHistory> runs, int classesMax) {
    Measures measures = new Measures(trace, runs, classesMax);
    List<Report.Run> results = runs.stream().map(measures::run).toList();
    return new Report(
        trace.source(),
        seed,
        trace.instances().size(),
        trace.instances().stream().mapToLong(TraceInstance::gpus).sum(),
        trace.scheduled().size(),
        seconds(measures.window),
        seconds(measures.step),
        Stream.of(
                trace.notes().stream(),
                runs.stream().flatMap(run -> run.notes().stream()),
                results.stream()
                    .filter(run -> run.tasks().leftWaiting() > 0)
                    .map(Measures::starved))
            .flatMap(notes -> notes)
            .distinct()
            .toList(),
        results);
  }

  private static String starved(Report.Run run) {
    return "The run '%s' left tasks waiting, so its waits and completion times are too low."
        .formatted(run.name());
  }

  private static Set<String> largestClasses(Trace trace, int most) {
    SortedMap<String, Integer> sizes = new TreeMap<>();
    trace.scheduled().forEach(task -> sizes.merge(task.taskClass(), 1, Integer::sum));
    return sizes.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(most)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** A few tasks may wait or run for months. They must not squeeze the rest out of a plot. */
  private static long nearlyAllStarted(RunHistory run) {
    long[] starts =
        run.scheduled().stream()
            .flatMap(each -> each.attempts().stream())
            .mapToLong(attempt -> attempt.held().from())
            .sorted()
            .toArray();
    return starts.length == 0 ? 0 : percentile(starts, 99);
  }

  private Report.Run run(RunHistory run) {
    List<TaskHistory> tasks = run.scheduled();
    StepFunction.Sum waiting = new StepFunction.Sum();
    tasks.forEach(task -> task.waits().forEach(wait -> waiting.add(wait, 1)));
    SortedMap<String, Report.OfScheduler> schedulers = new TreeMap<>();
    grouped(run, TaskHistory::scheduler)
        .forEach((name, own) ->
            schedulers.put(
                name, new Report.OfScheduler(run.conflicts().getOrDefault(name, 0L), own)));
    Report.Tasks all = tasks(tasks, run.end());
    return new Report.Run(
        run.name(),
        allocation(run, Resources::cpu),
        allocation(run, Resources::memory),
        allocation(run, Resources::gpuMilli),
        instancesInUse(run),
        level(waiting.total()),
        run.conflicts().values().stream().mapToLong(count -> count).sum(),
        all.lostSeconds(),
        all,
        grouped(run, this::reportedClass),
        grouped(run, Measures::share),
        schedulers);
  }

  private String reportedClass(TaskHistory history) {
    String own = history.task().taskClass();
    return largestClasses.contains(own) ? own : OTHER_CLASSES;
  }

  private static String share(TaskHistory history) {
    return Objects.requireNonNullElse(history.task().terms().share(), Entitlement.DEFAULT_SHARE);
  }

  private Report.Level allocation(RunHistory run, ToLongFunction<Resources> resource) {
    StepFunction.Sum capacity = new StepFunction.Sum();
    trace
        .instances()
        .forEach(each -> capacity.add(each.registered(), resource.applyAsLong(each.capacity())));
    StepFunction.Sum used = new StepFunction.Sum();
    for (TaskHistory each : run.tasks()) {
      long amount =
          resource.applyAsLong(each.task().demand().resources()) * each.task().terms().count();
      each.attempts().forEach(attempt -> used.add(attempt.held(), amount));
    }
    return level(used.total().percentOf(capacity.total()));
  }

  private Report.Level instancesInUse(RunHistory run) {
    SortedMap<String, StepFunction.Sum> tasksOn = new TreeMap<>();
    run.tasks().stream()
        .flatMap(each -> each.attempts().stream())
        .forEach(attempt ->
            attempt
                .instances()
                .forEach(id ->
                    tasksOn
                        .computeIfAbsent(id, _ -> new StepFunction.Sum())
                        .add(attempt.held(), 1)));
    StepFunction.Sum inUse = new StepFunction.Sum();
    tasksOn.values().forEach(inUse::addWherePositive);
    return level(inUse.total());
  }

  private Report.Level level(StepFunction quantity) {
    List<Double> series =
        LongStream.iterate(0, from -> from < horizon, from -> from + step)
            .mapToObj(from -> rounded(quantity.mean(from, from + step)))
            .toList();
    return new Report.Level(rounded(quantity.mean(0, window)), rounded(quantity.peak()), series);
  }

  private static SortedMap<String, Report.Tasks> grouped(
      RunHistory run, Function<TaskHistory, String> key) {
    SortedMap<String, Report.Tasks> groups = new TreeMap<>();
    run.scheduled().stream()
        .collect(Collectors.groupingBy(key))
        .forEach((name, tasks) -> groups.put(name, tasks(tasks, run.end())));
    return groups;
  }

  private static Report.Tasks tasks(List<TaskHistory> tasks, long end) {
    long[] waits = tasks.stream().mapToLong(each -> each.waited(end)).sorted().toArray();
    long[] completions =
        tasks.stream().flatMapToLong(each -> each.completion().stream()).sorted().toArray();
    return new Report.Tasks(
        tasks.size(),
        LongStream.of(waits).filter(wait -> wait >= SECOND).count(),
        tasks.stream().filter(TaskHistory::isLeftWaiting).count(),
        tasks.stream().flatMap(TaskHistory::preemptions).count(),
        seconds(tasks.stream().mapToLong(TaskHistory::lost).sum()),
        rounded(tasks.stream().mapToDouble(each -> each.slowdown(end)).average().orElseThrow()),
        times(waits),
        completions.length,
        tasks.stream().filter(TaskHistory::isGivenUp).count(),
        times(completions));
  }

  private static Report.Times times(long[] sorted) {
    return new Report.Times(
        seconds(Math.round(LongStream.of(sorted).average().orElse(0))),
        IntStream.rangeClosed(0, 100)
            .mapToObj(rank -> seconds(sorted.length == 0 ? 0 : percentile(sorted, rank)))
            .toList());
  }

  private static long percentile(long[] sorted, int rank) {
    return sorted[(int) Math.min(sorted.length - 1, (long) rank * sorted.length / 100)];
  }

  private static double seconds(long millis) {
    return (double) millis / SECOND;
  }

  private static double rounded(double value) {
    return Math.rint(value * 100) / 100;
  }
}
