package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.LoadClients;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.BenchRow;
import java.time.Duration;
import java.util.function.ObjLongConsumer;

/** Stretches that each have new clients: those of all rows without schedulers. */
record ClientStretches(Contender contender, BenchRow row, RandomRows rows) implements Stretches {
  @Override
  public Window run(Tuning tuning, Duration ramp, int seconds, ObjLongConsumer<String> failed)
      throws InterruptedException {
    LoadClients clients = LoadClients.start(contender.system(), row, rows, tuning);
    try (clients) {
      Thread.sleep(ramp);
      return Window.measure(contender.system().pids(), clients.load(), seconds);
    } finally {
      // A load checks its result when it stops.
      clients.load().failures().forEach(failed::accept);
    }
  }

  /** The same stretches, each on replicas that have just started. */
  Stretches onNewReplicas() {
    return (tuning, ramp, seconds, failed) -> {
      try (Contender cold = contender.startAnother()) {
        cold.add(rows);
        return new ClientStretches(cold, row, rows).run(tuning, ramp, seconds, failed);
      }
    };
  }
}
