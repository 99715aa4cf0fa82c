package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.PeerDelay;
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
  private static final int COLD_SECONDS = 60;
  private static final int REST_LOOKS_MAX = 30;

  /** Replicas that together use less than half a processor are at rest. */
  private static final Duration REST_CPU_MAX = REST_LOOK.dividedBy(2);

  private final CompareOptions options;
  private final PrintWriter progress;
  private final PeerDelay delay;
  private final List<Contender> contenders = new ArrayList<>();
  private final Map<String, ComparisonReport.Ending> endings = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  Comparison(CompareOptions options, PrintWriter progress) {
    this.options = options;
    this.progress = progress;
    notes.addAll(options.placing().notes());
    this.delay = new PeerDelay(options.roundTrip());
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
        RunningSystem running = system.start(options.setup(system.workloads(), delay));
        contenders.add(new Contender(system, running, options.placing().scenario(), progress));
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
    int warmed = fullRows().isEmpty() ? 0 : contenders.size();
    return options.rows().stream()
        .map(this::loadTime)
        .reduce(Duration.ofSeconds(options.warmUpSeconds()).multipliedBy(warmed), Duration::plus);
  }

  private Duration loadTime(BenchRow row) {
    int systems = contenders(row).size();
    if (row == BenchRow.STEADY_COLD) {
      return Course.RAMP.plusSeconds(COLD_SECONDS).multipliedBy(systems);
    }
    Duration trial = Course.TRIAL_RAMP.plusSeconds(options.trialSeconds());
    return Course.RAMP
        .plusSeconds(options.seconds())
        .multipliedBy(options.windows())
        .plus(trial.multipliedBy(options.trials(row).size()))
        .plusSeconds(options.rowWarmUpSeconds())
        .plusSeconds(row.places() ? options.warmUpSeconds() : 0)
        .multipliedBy(systems);
  }

  /** The rows that share their replicas, and one warm-up at full load. */
  private List<BenchRow> fullRows() {
    return options.rows().stream().filter(row -> !row.isSteady() && !row.places()).toList();
  }

  private List<Contender> contenders(BenchRow row) {
    return contenders.stream().filter(contender -> contender.does(row)).toList();
  }

  ComparisonReport measure() throws InterruptedException {
    List<RowResult> results = new ArrayList<>();
    if (options.rows().stream().anyMatch(BenchRow::isSteady)) {
      results.addAll(measureSteadyRows());
    }
    if (!fullRows().isEmpty()) {
      for (Contender contender : contenders) {
        warmUp(contender, options.randomRows(fullRows().getFirst()));
      }
    }
    for (BenchRow row : fullRows()) {
      results.addAll(measure(row));
    }
    // The endings are of the replicas that have run the other rows, if there were any.
    boolean hasOtherRows = !results.isEmpty();
    if (hasOtherRows) {
      examineAll();
    }
    for (BenchRow row : options.rows().stream().filter(BenchRow::places).toList()) {
      results.addAll(measure(row));
    }
    if (!hasOtherRows) {
      examineAll();
    }
    Map<String, String> versions = new LinkedHashMap<>();
    for (Contender contender : contenders) {
      versions.put(contender.name(), contender.system().version());
    }
    List<Ratio> ratios =
        options.rows().stream().flatMap(row -> Ratio.of(row, results).stream()).toList();
    return new ComparisonReport(versions, options.conditions(), results, ratios, endings, notes);
  }

  private void warmUp(Contender contender, RandomRows rows) throws InterruptedException {
    contender.growTo(rows);
    contender.warmUp(
        rows, options.tuning(BenchRow.PUT), options.warmUpSeconds(), options.priorCommits());
  }

  /** The cold row needs the warm-up too, so that its clients are warm for every system. */
  private List<RowResult> measureSteadyRows() throws InterruptedException {
    RandomRows rows = options.steadyRows();
    List<Course> courses = new ArrayList<>();
    for (Contender contender : contenders(BenchRow.STEADY)) {
      contender.add(rows);
      courses.add(new Course(contender, BenchRow.STEADY, rows, options.tuning(BenchRow.STEADY)));
      say(
          "steady, %s: warming up for %d s"
              .formatted(contender.name(), options.rowWarmUpSeconds()));
      courses.getLast().warmUp(options.rowWarmUpSeconds());
    }
    say("steady: the warm-up is over");
    List<RowResult> results = new ArrayList<>();
    if (options.rows().contains(BenchRow.STEADY)) {
      measureInTurn(courses);
      courses.forEach(course -> results.add(course.result(rows.keys())));
    }
    if (options.rows().contains(BenchRow.STEADY_COLD)) {
      for (Contender contender : contenders(BenchRow.STEADY_COLD)) {
        results.add(measureCold(contender, rows));
      }
    }
    return results;
  }

  private RowResult measureCold(Contender warm, RandomRows rows) throws InterruptedException {
    say("%s: starting new replicas".formatted(warm.name()));
    Contender cold = warm.startAnother(options, delay);
    try (RunningSystem _ = cold.system()) {
      cold.add(rows);
      Course course =
          new Course(cold, BenchRow.STEADY_COLD, rows, options.tuning(BenchRow.STEADY_COLD));
      say(course.measure(1, 1, COLD_SECONDS));
      return course.result(rows.keys());
    }
  }

  private List<RowResult> measure(BenchRow row) throws InterruptedException {
    RandomRows stored = options.randomRows(row);
    RandomRows written = row == BenchRow.PUT_4K ? options.largeRows() : stored;
    List<Course> courses = new ArrayList<>();
    List<RowResult> unfilled = new ArrayList<>();
    for (Contender contender : contenders(row)) {
      Course course = new Course(contender, row, written, options.tuning(row));
      try {
        if (row.places()) {
          // etcd keeps the revisions of earlier rows, and gets slower with them.
          contender.renew(options, delay);
          warmUp(contender, stored);
        }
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
    say(row + ": preparing and warming up each system");
    for (Course course : courses) {
      awaitRest();
      course.warmUp(options.rowWarmUpSeconds());
      if (!options.trials(row).isEmpty()) {
        say(course.tune(options.trials(row), options.trialSeconds()));
      }
    }
    measureInTurn(courses);
  }

  private void measureInTurn(List<Course> courses) throws InterruptedException {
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

  private void examineAll() throws InterruptedException {
    for (Contender contender : contenders) {
      examine(contender.name(), contender.system());
    }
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
    delay.close();
  }
}
