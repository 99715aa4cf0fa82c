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
  private static final int COLD_SECONDS = 60;

  /** The row {@code steady-early} waits this long, and then measures for as long. */
  private static final int EARLY_SECONDS = 10;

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
   * Starts the chosen ones among {@code systems}; goes on without those whose program is missing.
   *
   * @throws SystemFailure if none is left
   */
  void start(List<TestedSystem> systems) throws InterruptedException {
    for (TestedSystem system : systems) {
      options.omissions(system).forEach(this::note);
      if (!options.starts(system.name(), system.workloads())) {
        continue;
      }
      say("%s: starting".formatted(system.name()));
      try {
        contenders.add(new Contender(system, options, delay, progress));
      } catch (ProgramMissing missing) {
        note("%s is not measured: %s".formatted(system.name(), missing.getMessage()));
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
    int warmed = contenders(fullRows()).size();
    return Stream.concat(
            options.rows().stream().filter(row -> !row.places()).map(this::loadTime),
            schedulerRows().stream().map(SchedulerRows::loadTime))
        .reduce(Duration.ofSeconds(options.warmUpSeconds()).multipliedBy(warmed), Duration::plus);
  }

  private List<SchedulerRows> schedulerRows() {
    return SchedulerRows.byCluster(options, contenders, progress);
  }

  private Duration loadTime(BenchRow row) {
    int systems = contenders(row).size();
    if (row == BenchRow.STEADY_COLD) {
      return Course.RAMP.plusSeconds(COLD_SECONDS).multipliedBy(systems);
    }
    if (row == BenchRow.STEADY_EARLY) {
      return Duration.ofSeconds(2L * EARLY_SECONDS * options.windows() * systems);
    }
    Duration trial = Course.SHORT_RAMP.plusSeconds(options.trialSeconds());
    return Course.RAMP
        .plusSeconds(options.seconds())
        .multipliedBy(options.windows())
        .plus(trial.multipliedBy(options.trials(row).size()))
        .plusSeconds(options.rowWarmUpSeconds())
        .multipliedBy(systems);
  }

  /** The rows that share their replicas, and one warm-up at full load. */
  private List<BenchRow> fullRows() {
    return options.rows().stream().filter(row -> !row.isSteady() && !row.places()).toList();
  }

  private List<Contender> contenders(BenchRow row) {
    return contenders(List.of(row));
  }

  /** Those that do any of {@code rows}. */
  private List<Contender> contenders(List<BenchRow> rows) {
    return contenders.stream().filter(each -> rows.stream().anyMatch(each::does)).toList();
  }

  ComparisonReport measure() throws InterruptedException {
    List<RowResult> results = new ArrayList<>();
    if (options.rows().stream().anyMatch(BenchRow::isSteady)) {
      results.addAll(measureSteadyRows());
    }
    for (Contender contender : contenders(fullRows())) {
      contender.warmUp(options.randomRows(fullRows().getFirst()), options.warmUpSeconds());
    }
    for (BenchRow row : fullRows()) {
      results.addAll(measure(row));
    }
    // The endings are of the replicas that have run the other rows, if there were any.
    boolean hasOtherRows = !results.isEmpty();
    if (hasOtherRows) {
      examineAll(results);
    }
    for (SchedulerRows rows : schedulerRows()) {
      results.addAll(rows.measure());
    }
    if (!hasOtherRows) {
      examineAll(results);
    }
    Map<String, String> versions = new LinkedHashMap<>();
    for (Contender contender : contenders) {
      versions.put(contender.name(), contender.system().version());
    }
    results.stream().filter(RowResult::skipsTooMany).map(Comparison::skipping).forEach(notes::add);
    return new ComparisonReport(
        versions, options.conditions(), results, Ratio.of(results), endings, notes);
  }

  private static String skipping(RowResult result) {
    return "%s skipped at least 1 %% of the tasks in %s, so its work was easier"
        .formatted(result.system(), result.label());
  }

  private Course course(BenchRow row, Contender contender, Stretches stretches) {
    return new Course(
        new Course.Subject(row, contender.name(), false),
        stretches,
        options.tuning(row),
        options.trialSeconds(),
        progress);
  }

  /** The rows of new replicas need the warm-up too, so that their clients are warm. */
  private List<RowResult> measureSteadyRows() throws InterruptedException {
    RandomRows rows = options.steadyRows();
    List<Course> courses = new ArrayList<>();
    for (Contender contender :
        contenders(options.rows().stream().filter(BenchRow::isSteady).toList())) {
      contender.add(rows);
      courses.add(
          course(
              BenchRow.STEADY, contender, new ClientStretches(contender, BenchRow.STEADY, rows)));
      say(
          "steady, %s: warming up for %d s"
              .formatted(contender.name(), options.rowWarmUpSeconds()));
      courses.getLast().warmUp(options.rowWarmUpSeconds());
    }
    say("steady: the warm-up is over");
    List<Course> measured = new ArrayList<>();
    if (options.rows().contains(BenchRow.STEADY)) {
      measureInTurn(courses, options.windows(), Course.RAMP, options.seconds());
      measured.addAll(courses);
    }
    List<Course> cold = onNewReplicas(BenchRow.STEADY_COLD, rows);
    measureInTurn(cold, 1, Course.RAMP, COLD_SECONDS);
    measured.addAll(cold);
    List<Course> early = onNewReplicas(BenchRow.STEADY_EARLY, rows);
    measureInTurn(early, options.windows(), Duration.ofSeconds(EARLY_SECONDS), EARLY_SECONDS);
    measured.addAll(early);
    return measured.stream().map(course -> course.result(rows.keys())).toList();
  }

  /** Empty if {@code row} was not chosen. */
  private List<Course> onNewReplicas(BenchRow row, RandomRows rows) {
    return contenders(row).stream()
        .map(each -> course(row, each, new ClientStretches(each, row, rows).onNewReplicas()))
        .toList();
  }

  private List<RowResult> measure(BenchRow row) throws InterruptedException {
    RandomRows stored = options.randomRows(row);
    RandomRows written = row == BenchRow.PUT_4K ? options.largeRows() : stored;
    List<Course> courses = new ArrayList<>();
    List<RowResult> unfilled = new ArrayList<>();
    for (Contender contender : contenders(row)) {
      Course course = course(row, contender, new ClientStretches(contender, row, written));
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
    say(row + ": preparing and warming up each system");
    for (Course course : courses) {
      Rest.await(contenders.size());
      course.warmUp(options.rowWarmUpSeconds());
      if (!options.trials(row).isEmpty()) {
        course.tune(options.trials(row));
      }
    }
    measureInTurn(courses, options.windows(), Course.RAMP, options.seconds());
  }

  private void measureInTurn(List<Course> courses, int windows, Duration ramp, int seconds)
      throws InterruptedException {
    for (int window = 1; window <= windows; window++) {
      for (Course course : courses) {
        Rest.await(contenders.size());
        course.measure(window, windows, ramp, seconds);
      }
    }
  }

  private void examineAll(List<RowResult> results) throws InterruptedException {
    for (Contender contender : contenders) {
      // The kernel records the peak of a process, but not that of a process with its children.
      double measured =
          results.stream()
              .filter(result -> result.system().equals(contender.name()))
              .flatMap(result -> result.costs().residentBytes().stream())
              .reduce(0.0, Math::max);
      examine(contender.name(), contender.system(), (long) measured);
    }
  }

  private void examine(String name, RunningSystem system, long measuredBytes)
      throws InterruptedException {
    try {
      long most =
          system.pids().stream()
              .mapToLong(pid -> ProcessUsage.of(pid).residentBytesMax())
              .reduce(measuredBytes, Math::max);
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

  private void note(String line) {
    notes.add(line);
    say(line);
  }

  private void say(String line) {
    progress.println(line);
  }

  @Override
  public void close() {
    contenders.forEach(Contender::close);
    delay.close();
  }
}
