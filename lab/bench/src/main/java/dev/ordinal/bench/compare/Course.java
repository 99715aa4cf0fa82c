package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.RowLoad;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.BenchRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One system in one row: its trials, its windows and its failures so far. */
final class Course {
  /** The start of each stretch of load, which is not measured. */
  static final Duration RAMP = Duration.ofSeconds(1);

  /** A trial only ranks the settings, so a shorter start will do. */
  static final Duration TRIAL_RAMP = Duration.ofMillis(500);

  private final Contender contender;
  private final BenchRow row;
  private final RandomRows rows;
  private final List<RowResult.Trial> trials = new ArrayList<>();
  private final List<Window> windows = new ArrayList<>();
  private final Map<String, Long> failures = new TreeMap<>();
  private Tuning tuning;

  /** {@code tuning} is used unless trials choose another. */
  Course(Contender contender, BenchRow row, RandomRows rows, Tuning tuning) {
    this.contender = contender;
    this.row = row;
    this.rows = rows;
    this.tuning = tuning;
  }

  void warmUp(int seconds) throws InterruptedException {
    run(tuning, Duration.ZERO, seconds);
  }

  /** Tries each of {@code candidates}, and keeps the fastest. Returns a line of progress. */
  String tune(List<Tuning> candidates, int seconds) throws InterruptedException {
    for (Tuning candidate : candidates) {
      double rate = run(candidate, TRIAL_RAMP, seconds).map(Window::rate).orElse(0.0);
      trials.add(new RowResult.Trial(candidate.connections(), candidate.batch(), rate));
    }
    tuning = RowResult.Trial.best(trials);
    return "%s, %s, by %s: %s"
        .formatted(
            row,
            contender.name(),
            row.places() ? "batch" : "connections",
            trials.stream()
                .map(trial ->
                    "%d: %,.0f/s"
                        .formatted(
                            row.places() ? trial.batch() : trial.connections(), trial.rate()))
                .toList());
  }

  /** Measures one more window. Returns a line of progress. */
  String measure(int window, int of, int seconds) throws InterruptedException {
    Optional<Window> measured = run(tuning, RAMP, seconds);
    measured.ifPresent(windows::add);
    return "%s, %s, %d of %d: %s"
        .formatted(
            row,
            contender.name(),
            window,
            of,
            measured
                .map(Window::toString)
                .orElse("FAILED: " + String.join("; ", failures.keySet())));
  }

  RowResult result(int keys) {
    return RowResult.of(
        row,
        contender.name(),
        new RowResult.Load(keys, tuning.connections(), tuning.batch(), trials),
        windows,
        failures);
  }

  /** One stretch of load, and what it showed after {@code ramp}; empty if it broke off. */
  private Optional<Window> run(Tuning clients, Duration ramp, int seconds)
      throws InterruptedException {
    contender.system().deleteObsoleteFiles();
    try {
      LoadClients started = contender.start(row, rows, clients);
      try (started) {
        Thread.sleep(ramp);
        return Optional.of(window(started.load(), seconds));
      } finally {
        // A load checks its result when it stops.
        started.load().failures().forEach(this::failed);
      }
    } catch (RuntimeException failure) {
      failed(Lanes.reason(failure), 1);
      return Optional.empty();
    }
  }

  private Window window(RowLoad load, int seconds) throws InterruptedException {
    List<Long> pids = contender.system().pids();
    load.take();
    Window.Usage before = Window.Usage.now(pids);
    Thread.sleep(Duration.ofSeconds(seconds));
    RowLoad.Interval done = load.take();
    return Window.between(before, Window.Usage.now(pids), done);
  }

  void failed(String reason, long times) {
    failures.merge(reason, times, Long::sum);
  }
}
