package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.ProgramMissing;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.bench.system.TestedSystem;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Starts all systems, and measures them in turn: each row's windows go round, so that a machine
 * that gets slower or faster meanwhile does so for all.
 */
final class Comparison implements AutoCloseable {
  private static final Duration REST_LOOK = Duration.ofMillis(100);
  private static final int REST_LOOKS_MAX = 30;

  /** Replicas that together use less than half a processor are at rest. */
  private static final Duration REST_CPU_MAX = REST_LOOK.dividedBy(2);

  private final CompareOptions options;
  private final PrintWriter progress;
  private final List<Contender> contenders = new ArrayList<>();
  private final Map<String, ComparisonReport.Ending> endings = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  Comparison(CompareOptions options, PrintWriter progress) {
    this.options = options;
    this.progress = progress;
  }

  /**
   * Starts {@code systems}; goes on without those whose program is missing.
   *
   * @throws SystemFailure if none is left
   */
  void start(List<TestedSystem> systems) throws InterruptedException {
    for (TestedSystem system : systems) {
      say("%s: starting".formatted(system.name()));
      try {
        RunningSystem running = system.start(options.setup(system.workloads()));
        contenders.add(new Contender(system, running, progress));
      } catch (ProgramMissing missing) {
        notes.add("%s is not measured: %s".formatted(system.name(), missing.getMessage()));
        say(notes.getLast());
      }
    }
    if (contenders.isEmpty()) {
      throw new SystemFailure("there is no system to measure");
    }
    long seconds = loadTime().toSeconds();
    say("this takes at least " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"));
  }

  /** How long the rows put load on the systems; creating keys and connecting adds to it. */
  private Duration loadTime() {
    Duration all = Duration.ofSeconds(options.warmUpSeconds()).multipliedBy(contenders.size());
    for (BenchRow row : options.rows()) {
      Duration trial = Course.TRIAL_RAMP.plusSeconds(options.trialSeconds());
      Duration course =
          Course.RAMP
              .plusSeconds(options.seconds())
              .multipliedBy(options.windows())
              .plusSeconds(options.rowWarmUpSeconds())
              .plus(trial.multipliedBy(options.trials(row).size()));
      all = all.plus(course.multipliedBy(contenders(row).size()));
    }
    return all;
  }

  private List<Contender> contenders(BenchRow row) {
    return contenders.stream().filter(contender -> contender.does(row)).toList();
  }

  ComparisonReport measure() throws InterruptedException {
    RandomRows fewest = options.randomRows(options.rows().getFirst());
    for (Contender contender : contenders) {
      contender.growTo(fewest);
      contender.warmUp(
          fewest,
          options.connections(BenchRow.PUT),
          options.warmUpSeconds(),
          options.priorCommits());
    }
    List<RowResult> results = new ArrayList<>();
    for (BenchRow row : options.rows()) {
      results.addAll(measure(row));
    }
    Map<String, String> versions = new LinkedHashMap<>();
    for (Contender contender : contenders) {
      versions.put(contender.name(), contender.system().version());
      examine(contender.name(), contender.system());
    }
    if (endings.containsKey(OrdinalSystem.NAME) && options.rows().contains(BenchRow.PLACEMENTS)) {
      notes.add("ordinal: after the last row it also held a key for each placed task");
    }
    List<Ratio> ratios =
        options.rows().stream().flatMap(row -> Ratio.of(row, results).stream()).toList();
    return new ComparisonReport(versions, options.conditions(), results, ratios, endings, notes);
  }

  private List<RowResult> measure(BenchRow row) throws InterruptedException {
    RandomRows stored = options.randomRows(row);
    RandomRows written = row == BenchRow.PUT_4K ? options.largeRows() : stored;
    List<Course> courses = new ArrayList<>();
    List<RowResult> unfilled = new ArrayList<>();
    for (Contender contender : contenders(row)) {
      Course course = new Course(contender, row, written, options.connections(row));
      try {
        contender.growTo(stored);
        if (row == BenchRow.PUT_4K) {
          contender.add(written);
        }
        courses.add(course);
      } catch (RuntimeException failure) {
        course.failed(Lanes.reason(failure), 1);
        unfilled.add(course.result(stored.keys()));
      }
    }
    run(row, courses);
    return Stream.concat(
            courses.stream().map(course -> course.result(stored.keys())), unfilled.stream())
        .toList();
  }

  private void run(BenchRow row, List<Course> courses) throws InterruptedException {
    for (Course course : courses) {
      awaitRest();
      course.warmUp(options.rowWarmUpSeconds());
      if (!options.trials(row).isEmpty()) {
        say(course.chooseConnections(options.trials(row), options.trialSeconds()));
      }
    }
    for (int window = 1; window <= options.windows(); window++) {
      for (Course course : courses) {
        awaitRest();
        say(course.measure(window, options.windows(), options.seconds()));
      }
    }
  }

  /**
   * Waits up to 3 s for the background work of the last system, which would slow the next one. A
   * system that is measured alone gets no rest.
   */
  private void awaitRest() throws InterruptedException {
    for (int look = 0; contenders.size() > 1 && look < REST_LOOKS_MAX; look++) {
      Duration before = cpuOfReplicas();
      Thread.sleep(REST_LOOK);
      if (cpuOfReplicas().minus(before).compareTo(REST_CPU_MAX) < 0) {
        return;
      }
    }
  }

  private static Duration cpuOfReplicas() {
    return ProcessHandle.current()
        .children()
        .flatMap(replica -> replica.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void examine(String name, RunningSystem system) throws InterruptedException {
    try {
      long most =
          system.pids().stream()
              .mapToLong(pid -> ProcessUsage.of(pid).residentBytesMax())
              .max()
              .orElseThrow();
      // The memory stays known if the replica does not start again.
      endings.put(name, new ComparisonReport.Ending(most, null));
      system
          .findings()
          .ifPresent(found -> endings.put(name, new ComparisonReport.Ending(most, found)));
    } catch (RuntimeException failure) {
      notes.add(
          "%s could not be examined after the run: %s".formatted(name, Lanes.reason(failure)));
    }
  }

  private void say(String line) {
    progress.println(line);
  }

  @Override
  public void close() {
    contenders.forEach(contender -> contender.system().close());
  }
}
