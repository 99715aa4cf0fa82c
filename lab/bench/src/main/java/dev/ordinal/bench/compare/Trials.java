package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The search for the best settings of one system in one row. */
final class Trials {
  private final Runner runner;
  private final List<RowResult.Trial> done = new ArrayList<>();

  /** Measures the system briefly. */
  @FunctionalInterface
  interface Runner {
    RowResult.Trial run(Tuning tuning) throws InterruptedException;
  }

  Trials(Runner runner) {
    this.runner = runner;
  }

  /** Tries each of {@code candidates}, and returns the best. */
  Tuning tryAll(List<Tuning> candidates) throws InterruptedException {
    for (Tuning candidate : candidates) {
      done.add(runner.run(candidate));
    }
    return best().tuning();
  }

  /**
   * Chooses the batch, and then one setting after the other. All combinations would take too long.
   *
   * @param first has the first of {@code batches}, and the first value of each setting
   */
  Tuning search(Tuning first, List<Integer> batches, List<Setting> settings)
      throws InterruptedException {
    climb(batches.stream().map(first::withBatch).toList());
    for (Setting setting : settings) {
      Tuning base = best().tuning();
      tryAll(
          setting.values().stream().skip(1).map(each -> base.with(setting.name(), each)).toList());
    }
    return best().tuning();
  }

  /** Tries {@code steps} in their order, until one is no better than a trial before it. */
  private void climb(List<Tuning> steps) throws InterruptedException {
    for (Tuning step : steps) {
      done.add(runner.run(step));
      if (!best().tuning().equals(step)) {
        return;
      }
    }
  }

  private RowResult.Trial best() {
    return Collections.max(done, Comparator.comparingDouble(RowResult.Trial::rate));
  }

  List<RowResult.Trial> done() {
    return List.copyOf(done);
  }
}
