package dev.ordinal.bench.faults;

import dev.ordinal.bench.system.SystemFailure;
import java.io.IOException;
import java.time.Duration;

/**
 * Measures one fault on a new store.
 *
 * @param window how long the clients are watched at least, because a pause may begin late
 * @param limit when to give up on those that are paused then, counted from the fault
 */
record FaultTrial(Duration window, Duration limit) {
  private static final Duration WARM_UP = Duration.ofSeconds(3);
  private static final Duration START_MAX = Duration.ofMinutes(2);

  Pause measure(FaultedStore system, LastingFault fault) throws IOException, InterruptedException {
    try (HostedStore store = new HostedStore(system, false)) {
      store.start();
      try (PulseLoad load = new PulseLoad(system, fault.valueBytes())) {
        requireEvents(system, load);
        for (int node : Hosts.NODES) {
          fault.prepare(store.replica(node));
        }
        Thread.sleep(WARM_UP);
        requireEvents(system, load);
        int leader = store.awaitLeader();
        load.reset();
        fault.strike(store, leader);
        Thread.sleep(window);
        return load.awaitEvents(limit.minus(window));
      }
    }
  }

  private static void requireEvents(FaultedStore system, PulseLoad load)
      throws InterruptedException {
    if (!load.awaitEvents(START_MAX).hasEnded()) {
      throw new SystemFailure(
          "%s did not serve all clients for %d s, before the fault"
              .formatted(system.name(), START_MAX.toSeconds()));
    }
  }
}
