package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.CompetingPlacements;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.RunningSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stretches of competing schedulers, which pause between two stretches with the same settings.
 *
 * <p>At the start of each window, the store is asked to drop the history of the previous stretch.
 * So it pays, while it is measured, for as much history as one stretch writes. New schedulers, as
 * in a trial, begin on a store that has dropped its history before.
 */
final class SchedulerStretches implements Stretches {
  private final Contender contender;
  private final BenchRow row;
  private final Scenario scenario;
  private @Nullable Schedulers connected;

  private record Schedulers(Tuning tuning, CompetingPlacements load) {}

  SchedulerStretches(Contender contender, BenchRow row, Scenario scenario) {
    this.contender = contender;
    this.row = row;
    this.scenario = scenario;
  }

  @Override
  public Window run(Tuning tuning, Duration ramp, int seconds, ObjLongConsumer<String> failed)
      throws InterruptedException {
    if (connected != null && !connected.tuning.equals(tuning)) {
      disconnect();
    }
    contender.prepareForSchedulers(row, tuning);
    RunningSystem system = contender.system();
    Runnable drop = system.markHistory();
    if (connected == null) {
      drop.run();
      drop = () -> {};
    }
    List<Long> pids = system.pids();
    CompetingPlacements load = running(system, tuning);
    boolean isIntact = false;
    try {
      load.runFor(ramp);
      CompletableFuture<Void> dropped =
          CompletableFuture.runAsync(drop, Thread::startVirtualThread);
      Window window = Window.measure(pids, load, seconds);
      load.pause();
      dropped.join();
      isIntact = load.failures().isEmpty();
      return window;
    } finally {
      if (!isIntact) {
        load.failures().forEach(failed::accept);
        disconnect();
      }
    }
  }

  private CompetingPlacements running(RunningSystem system, Tuning tuning) {
    if (connected == null) {
      connected =
          new Schedulers(
              tuning,
              new CompetingPlacements(
                  () -> system.connectScheduler(row, scenario.trace(), tuning.variant()),
                  scenario,
                  tuning));
    }
    connected.load.resume();
    return connected.load;
  }

  @Override
  public void disconnect() {
    Schedulers last = connected;
    connected = null;
    if (last != null) {
      last.load.stop();
    }
  }
}
