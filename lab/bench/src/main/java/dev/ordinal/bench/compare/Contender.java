package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Filling;
import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.bench.system.TestedSystem;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A running system of a comparison. Its keys only grow, until its replicas are replaced. */
final class Contender {
  private static final int PROGRESS_SECONDS = 10;

  private final TestedSystem tested;
  private final Scenario scenario;
  private final PrintWriter progress;
  private RunningSystem system;
  private boolean isUsed;
  private int keys;
  private long saidNanos;

  Contender(TestedSystem tested, RunningSystem system, Scenario scenario, PrintWriter progress) {
    this.scenario = scenario;
    this.tested = tested;
    this.system = system;
    this.progress = progress;
  }

  String name() {
    return tested.name();
  }

  RunningSystem system() {
    return system;
  }

  /** Starts new replicas of the same system. The caller closes them. */
  Contender startAnother(CompareOptions options, PeerDelay delay) throws InterruptedException {
    return new Contender(
        tested, tested.start(options.setup(tested.workloads(), delay)), scenario, progress);
  }

  /** Replaces replicas that have had any load. The old ones stay if the new ones do not start. */
  void renew(CompareOptions options, PeerDelay delay) throws InterruptedException {
    if (isUsed) {
      progress.println(name() + ": starting new replicas");
      RunningSystem old = system;
      system = startAnother(options, delay).system();
      keys = 0;
      isUsed = false;
      old.close();
    }
  }

  LoadClients start(BenchRow row, RandomRows rows, Tuning tuning) {
    return LoadClients.start(system, row, rows, tuning, scenario);
  }

  boolean does(BenchRow row) {
    return tested.workloads().contains(row);
  }

  /** Creates those of {@code rows} that an earlier call has not created. */
  void growTo(RandomRows rows) {
    if (rows.keys() > keys) {
      fill(rows, keys);
      keys = rows.keys();
    }
  }

  /** Creates {@code rows}, which are apart from those of {@link #growTo}. */
  void add(RandomRows rows) {
    fill(rows, 0);
  }

  private void fill(RandomRows rows, int present) {
    isUsed = true;
    try {
      fillWithProgress(rows, present);
    } catch (CompletionException failure) {
      throw new SystemFailure(
          "%s did not create its keys: %s".formatted(name(), Lanes.reason(failure)));
    }
  }

  private void fillWithProgress(RandomRows rows, int present) {
    saidNanos = System.nanoTime();
    Filling.fill(
        system,
        rows,
        present,
        there -> {
          long now = System.nanoTime();
          if (there == rows.keys()
              || now - saidNanos > TimeUnit.SECONDS.toNanos(PROGRESS_SECONDS)) {
            saidNanos = now;
            progress.println("%s: %,d of %,d keys are there".formatted(name(), there, rows.keys()));
          }
        });
  }

  /** Puts for at least {@code seconds}, and until it has made {@code commitsMin} commits. */
  void warmUp(RandomRows rows, Tuning tuning, int seconds, long commitsMin)
      throws InterruptedException {
    long commits = 0;
    try (LoadClients clients = start(BenchRow.PUT, rows, tuning)) {
      for (int second = 1; second <= seconds || commits < commitsMin; second++) {
        TimeUnit.SECONDS.sleep(1);
        commits += clients.load().take().operations();
        Map<String, Long> failures = clients.load().failures();
        if (!failures.isEmpty()) {
          throw new SystemFailure("%s failed while it warmed up: %s".formatted(name(), failures));
        }
        if (second % PROGRESS_SECONDS == 0) {
          progress.println("%s: warming up, %,d commits so far".formatted(name(), commits));
        }
      }
    }
  }
}
