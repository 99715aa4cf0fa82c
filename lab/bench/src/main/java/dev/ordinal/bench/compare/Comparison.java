package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.RowLoad;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.ProgramMissing;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.bench.system.TestedSystem;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Starts all systems, and measures them in turn: each row's windows go round, so that a machine
 * that gets slower or faster meanwhile does so for all.
 */
final class Comparison implements AutoCloseable {
  /** Before each window, in which the system that was measured before comes to rest. */
  private static final int RAMP_SECONDS = 1;

  private static final int PROGRESS_SECONDS = 10;

  private final CompareOptions options;
  private final RandomRows rows;
  private final PrintWriter progress;
  private final Map<TestedSystem, RunningSystem> running = new LinkedHashMap<>();
  private final Map<String, ComparisonReport.Ending> endings = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  Comparison(CompareOptions options, PrintWriter progress) {
    this.options = options;
    this.rows = options.randomRows();
    this.progress = progress;
  }

  /** What one system has shown in one row so far. */
  private record Course(
      String name, RunningSystem system, List<Window> windows, Map<String, Long> failures) {
    static Course of(TestedSystem system, RunningSystem running) {
      return new Course(system.name(), running, new ArrayList<>(), new TreeMap<>());
    }

    void failed(Map<String, Long> more) {
      more.forEach((reason, times) -> failures.merge(reason, times, Long::sum));
    }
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
        running.put(system, system.start(options.setup()));
      } catch (ProgramMissing missing) {
        notes.add("%s is not measured: %s".formatted(system.name(), missing.getMessage()));
        say(notes.getLast());
      }
    }
    if (running.isEmpty()) {
      throw new SystemFailure("there is no system to measure");
    }
    int seconds = seconds();
    say("this takes at least " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"));
  }

  /** How long the rows put load on the systems; connecting and ending their clients adds to it. */
  private int seconds() {
    int round = options.warmUpSeconds() + RAMP_SECONDS;
    round += options.windows() * (options.seconds() + RAMP_SECONDS);
    int seconds = 0;
    for (TestedSystem system : running.keySet()) {
      long rounds = options.rows().stream().filter(system.workloads()::contains).count();
      seconds += options.warmUpSeconds() + (int) rounds * round;
    }
    return seconds;
  }

  ComparisonReport measure() throws InterruptedException {
    for (Map.Entry<TestedSystem, RunningSystem> each : running.entrySet()) {
      prepare(each.getKey().name(), each.getValue());
    }
    List<RowResult> results = new ArrayList<>();
    for (BenchRow row : options.rows()) {
      results.addAll(measure(row));
    }
    for (Map.Entry<TestedSystem, RunningSystem> each : running.entrySet()) {
      examine(each.getKey().name(), each.getValue());
    }
    if (endings.containsKey(OrdinalSystem.NAME) && options.rows().contains(BenchRow.PLACEMENTS)) {
      notes.add("ordinal: after the last row it also held a key for each placed task");
    }
    Map<String, String> versions = new LinkedHashMap<>();
    running.forEach((system, started) -> versions.put(system.name(), started.version()));
    List<Ratio> ratios =
        options.rows().stream()
            .map(row -> Ratio.of(row, results))
            .flatMap(Optional::stream)
            .toList();
    return new ComparisonReport(versions, options.conditions(), results, ratios, endings, notes);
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

  /** Makes all keys, and puts until the system is warm and old enough. */
  private void prepare(String name, RunningSystem system) throws InterruptedException {
    AtomicLong said = new AtomicLong(System.nanoTime());
    LoadClients.create(
        system,
        rows,
        there -> {
          long now = System.nanoTime();
          if (there == rows.keys()
              || now - said.get() > TimeUnit.SECONDS.toNanos(PROGRESS_SECONDS)) {
            said.set(now);
            say("%s: %,d of %,d keys are there".formatted(name, there, rows.keys()));
          }
        });
    long commits = 0;
    try (LoadClients clients = LoadClients.start(system, BenchRow.PUT, rows)) {
      for (int second = 1;
          second <= options.warmUpSeconds() || commits < options.priorCommits();
          second++) {
        TimeUnit.SECONDS.sleep(1);
        commits += clients.load().take().operations();
        Map<String, Long> failures = clients.load().failures();
        if (!failures.isEmpty()) {
          throw new SystemFailure("%s failed while it warmed up: %s".formatted(name, failures));
        }
        if (second % PROGRESS_SECONDS == 0) {
          say("%s: warming up, %,d commits so far".formatted(name, commits));
        }
      }
    }
  }

  private List<RowResult> measure(BenchRow row) throws InterruptedException {
    List<Course> courses =
        running.entrySet().stream()
            .filter(each -> each.getKey().workloads().contains(row))
            .map(each -> Course.of(each.getKey(), each.getValue()))
            .toList();
    for (Course course : courses) {
      run(row, course, options.warmUpSeconds());
    }
    for (int window = 1; window <= options.windows(); window++) {
      for (Course course : courses) {
        Optional<Window> measured = run(row, course, options.seconds());
        measured.ifPresent(course.windows::add);
        say(
            "%s, %s, %d of %d: %s"
                .formatted(
                    row,
                    course.name,
                    window,
                    options.windows(),
                    measured
                        .map(Window::toString)
                        .orElse("FAILED: " + String.join("; ", course.failures.keySet()))));
      }
    }
    return courses.stream()
        .map(course -> RowResult.of(row, course.name, course.windows, course.failures))
        .toList();
  }

  /** One stretch of load, and what it showed after its first second; empty if it broke off. */
  private Optional<Window> run(BenchRow row, Course course, int seconds)
      throws InterruptedException {
    try (LoadClients clients = LoadClients.start(course.system, row, rows)) {
      RowLoad load = clients.load();
      TimeUnit.SECONDS.sleep(RAMP_SECONDS);
      List<Long> pids = course.system.pids();
      load.take();
      Window.Usage before = Window.Usage.now(pids);
      TimeUnit.SECONDS.sleep(seconds);
      RowLoad.Interval done = load.take();
      Window.Usage after = Window.Usage.now(pids);
      course.failed(load.failures());
      return Optional.of(Window.between(before, after, done));
    } catch (RuntimeException failure) {
      course.failed(Map.of(Lanes.reason(failure), 1L));
      return Optional.empty();
    }
  }

  private void say(String line) {
    progress.println(line);
  }

  @Override
  public void close() {
    running.values().forEach(RunningSystem::close);
  }
}
