package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Setting;
import java.io.PrintWriter;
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

  /** Enough for a trial, which only ranks settings, and for schedulers that have only paused. */
  static final Duration SHORT_RAMP = Duration.ofMillis(500);

  private final Subject subject;
  private final Stretches stretches;
  private final PrintWriter progress;
  private final Trials trials;
  private final List<Window> windows = new ArrayList<>();
  private final Map<String, Long> failures = new TreeMap<>();
  private Tuning tuning;

  /**
   * What a course measures.
   *
   * @param ownNodes whether its schedulers try their own nodes first
   */
  record Subject(BenchRow row, String system, boolean ownNodes) {
    @Override
    public String toString() {
      return RowResult.label(row, ownNodes) + ", " + system;
    }
  }

  /** {@code tuning} is used unless trials choose another. */
  Course(
      Subject subject, Stretches stretches, Tuning tuning, int trialSeconds, PrintWriter progress) {
    this.subject = subject;
    this.stretches = stretches;
    this.tuning = tuning;
    this.progress = progress;
    this.trials = new Trials(candidate -> trial(candidate, trialSeconds));
  }

  void warmUp(int seconds) throws InterruptedException {
    run(tuning, Duration.ZERO, seconds);
  }

  /** Tries each of {@code candidates}, and keeps the fastest. */
  void tune(List<Tuning> candidates) throws InterruptedException {
    tuning = trials.tryAll(candidates);
  }

  /** Keeps what {@link Trials#search} finds. */
  void tune(List<Integer> batches, List<Setting> settings) throws InterruptedException {
    tuning = trials.search(tuning, batches, settings);
    progress.println("%s: chose %s".formatted(subject, describe(tuning)));
  }

  private RowResult.Trial trial(Tuning candidate, int seconds) throws InterruptedException {
    Map<String, Long> before = Map.copyOf(failures);
    Window window =
        run(candidate, SHORT_RAMP, seconds)
            .filter(_ -> failures.equals(before))
            .orElse(Window.NOTHING);
    progress.println("%s, trial of %s: %s".formatted(subject, describe(candidate), window));
    return RowResult.Trial.of(candidate, window.rate());
  }

  private String describe(Tuning settings) {
    return subject.row.places()
        ? "batch %d %s"
            .formatted(settings.batch(), ComparisonTable.variant(settings.variant()))
            .strip()
        : settings.connections() + " connections";
  }

  /** Measures one more window. */
  void measure(int window, int of, Duration ramp, int seconds) throws InterruptedException {
    Optional<Window> measured = run(tuning, ramp, seconds);
    measured.ifPresent(windows::add);
    String figures =
        measured.map(Window::toString).orElse("FAILED: " + String.join("; ", failures.keySet()));
    progress.println("%s, %d of %d: %s".formatted(subject, window, of, figures));
  }

  RowResult result(int keys) {
    return RowResult.of(
        subject.row,
        subject.system,
        new RowResult.Load(
            keys,
            tuning.connections(),
            tuning.batch(),
            tuning.variant(),
            subject.ownNodes,
            trials.done()),
        windows,
        failures);
  }

  /** Ends its clients. A further stretch connects new ones. */
  void disconnect() {
    stretches.disconnect();
  }

  /** One stretch of load, and what it showed after {@code ramp}; empty if it broke off. */
  private Optional<Window> run(Tuning clients, Duration ramp, int seconds)
      throws InterruptedException {
    try {
      return Optional.of(stretches.run(clients, ramp, seconds, this::failed));
    } catch (RuntimeException failure) {
      failed(Lanes.reason(failure), 1);
      return Optional.empty();
    }
  }

  void failed(String reason, long times) {
    failures.merge(reason, times, Long::sum);
  }
}
