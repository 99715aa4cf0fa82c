package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.RowLoad;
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

  /** A trial only ranks the numbers of connections, so a shorter start will do. */
  static final Duration TRIAL_RAMP = Duration.ofMillis(500);

  private final Contender contender;
  private final BenchRow row;
  private final RandomRows rows;
  private final List<RowResult.Trial> trials = new ArrayList<>();
  private final List<Window> windows = new ArrayList<>();
  private final Map<String, Long> failures = new TreeMap<>();
  private int connections;

  /** {@code connections} are used unless trials choose others. */
  Course(Contender contender, BenchRow row, RandomRows rows, int connections) {
    this.contender = contender;
    this.row = row;
    this.rows = rows;
    this.connections = connections;
  }

  void warmUp(int seconds) throws InterruptedException {
    run(connections, Duration.ZERO, seconds);
  }

  /** Tries each of {@code candidates}, and keeps the fastest. Returns a line of progress. */
  String chooseConnections(List<Integer> candidates, int seconds) throws InterruptedException {
    for (int candidate : candidates) {
      double rate = run(candidate, TRIAL_RAMP, seconds).map(Window::rate).orElse(0.0);
      trials.add(new RowResult.Trial(candidate, rate));
    }
    connections = RowResult.Trial.best(trials);
    return "%s, %s, by connections: %s".formatted(row, contender.name(), trials);
  }

  /** Measures one more window. Returns a line of progress. */
  String measure(int window, int of, int seconds) throws InterruptedException {
    Optional<Window> measured = run(connections, RAMP, seconds);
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
        row, contender.name(), new RowResult.Load(keys, connections, trials), windows, failures);
  }

  /** One stretch of load, and what it showed after {@code ramp}; empty if it broke off. */
  private Optional<Window> run(int clients, Duration ramp, int seconds)
      throws InterruptedException {
    contender.system().deleteObsoleteFiles();
    try (LoadClients started = LoadClients.start(contender.system(), row, rows, clients)) {
      RowLoad load = started.load();
      Thread.sleep(ramp);
      List<Long> pids = contender.system().pids();
      load.take();
      Window.Usage before = Window.Usage.now(pids);
      Thread.sleep(Duration.ofSeconds(seconds));
      RowLoad.Interval done = load.take();
      Window.Usage after = Window.Usage.now(pids);
      load.failures().forEach(this::failed);
      return Optional.of(Window.between(before, after, done));
    } catch (RuntimeException failure) {
      failed(Lanes.reason(failure), 1);
      return Optional.empty();
    }
  }

  void failed(String reason, long times) {
    failures.merge(reason, times, Long::sum);
  }
}
