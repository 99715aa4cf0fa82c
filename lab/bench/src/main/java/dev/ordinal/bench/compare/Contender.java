package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Filling;
import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.bench.system.TestedSystem;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A running system of a comparison. Its keys only grow, until its replicas are replaced. */
final class Contender implements AutoCloseable {
  private static final int PROGRESS_SECONDS = 10;

  private final TestedSystem tested;
  private final CompareOptions options;
  private final PeerDelay delay;
  private final PrintWriter progress;
  private RunningSystem system;

  /** The settings that the replicas were started with. */
  private Map<String, String> variant = Map.of();

  private boolean isUsed;
  private boolean isRetired;
  private int keys;
  private long saidNanos;

  /** Starts the replicas, as {@link TestedSystem#start} does. */
  Contender(TestedSystem tested, CompareOptions options, PeerDelay delay, PrintWriter progress)
      throws InterruptedException {
    this.tested = tested;
    this.options = options;
    this.delay = delay;
    this.progress = progress;
    this.system = tested.start(options.setup(delay, variant));
  }

  String name() {
    return tested.name();
  }

  TestedSystem tested() {
    return tested;
  }

  RunningSystem system() {
    return system;
  }

  /** Starts new replicas of the same system. The caller closes them. */
  Contender startAnother() throws InterruptedException {
    progress.println(name() + ": starting new replicas");
    return new Contender(tested, options, delay, progress);
  }

  /** Lets the next schedulers have new replicas, if these have had any load. */
  void retireUsedReplicas() {
    isRetired = isUsed;
  }

  /** Replaces replicas that are retired or have other settings, and gives new ones their keys. */
  void prepareForSchedulers(BenchRow row, Tuning tuning) throws InterruptedException {
    Map<String, String> wanted = new HashMap<>(tuning.variant());
    tested.settings(row).stream()
        .filter(setting -> !setting.isOfReplicas())
        .forEach(setting -> wanted.remove(setting.name()));
    if (isRetired || !wanted.equals(variant)) {
      renew(wanted);
    }
    if (!isUsed) {
      warmUp(options.randomRows(row), 0);
    }
  }

  /** The old replicas stay if the new ones do not start. */
  private void renew(Map<String, String> wanted) throws InterruptedException {
    progress.println(name() + ": starting new replicas");
    RunningSystem old = system;
    system = tested.start(options.setup(delay, wanted));
    variant = wanted;
    keys = 0;
    isUsed = false;
    isRetired = false;
    old.close();
  }

  boolean does(BenchRow row) {
    return options.rows(name(), tested.workloads()).contains(row);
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

  /** Creates {@code rows}, and puts for at least {@code seconds} and the prior commits. */
  void warmUp(RandomRows rows, int seconds) throws InterruptedException {
    growTo(rows);
    long commitsMin = options.priorCommits();
    if (seconds == 0 && commitsMin == 0) {
      return;
    }
    long commits = 0;
    try (LoadClients clients =
        LoadClients.start(system, BenchRow.PUT, rows, options.tuning(BenchRow.PUT))) {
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

  @Override
  public void close() {
    system.close();
  }
}
