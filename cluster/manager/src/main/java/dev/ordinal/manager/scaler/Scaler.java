package dev.ordinal.manager.scaler;

import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Value;
import dev.ordinal.common.Host;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.MachinePoolRows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scales the machine pools while no other server does. All that it knows about a machine is in the
 * store, so the next server goes on where this one has stopped.
 */
public final class Scaler implements AutoCloseable {
  /** The least time between two rounds. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(Scaler.class);
  private static final Duration LEASE = Duration.ofSeconds(10);

  /** A long queue makes a round costly. The pause after it is then this many times as long. */
  private static final int REST_FACTOR = 10;

  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  private final ClusterStore store;
  private final Host host;
  private final MachineDriver driver;
  private final String server;
  private final PoolCommands commands;
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private final Host.Worker worker;

  /** The last problem that was logged. */
  private String problem = "";

  private Scaler(ClusterStore store, MachineDriver driver, String server) {
    this.store = store;
    this.host = store.host();
    this.driver = driver;
    this.server = server;
    this.commands = new PoolCommands(host, driver);
    this.worker = host.start("scaler", Thread.ofPlatform().daemon().factory(), this::run);
  }

  /** Begins on the server of this name. The store stays open. */
  public static Scaler start(ClusterStore store, MachineDriver driver, String server) {
    return new Scaler(store, driver, server);
  }

  private void run() {
    try {
      do {
        try {
          takeTurn();
        } catch (RuntimeException failure) {
          report(failure);
        }
      } while (!host.await(closed, PAUSE));
    } catch (InterruptedException closing) {
      // Another server goes on.
    }
  }

  /** A turn ends with any failure, because a commit may then have an unknown outcome. */
  private void takeTurn() throws InterruptedException {
    List<MachinePool> pools = driver.pools();
    if (pools.isEmpty()) {
      return;
    }
    try (Lease lease = store.client().lease(LEASE);
        Lock lock = store.client().campaign(MachinePoolRows.SCALER, Value.of(server), lease)) {
      Catalog _ = store.current();
      ScalerTurn turn = new ScalerTurn(store, driver, commands, lock);
      while (!closed.isDone() && lock.isHeld() && !pools.isEmpty()) {
        long begun = host.processorNanos();
        pools = driver.pools();
        turn.round(pools);
        problem = "";
        long restNanos = (host.processorNanos() - begun) * REST_FACTOR;
        boolean _ =
            host.await(
                closed,
                Duration.ofNanos(Math.clamp(restNanos, PAUSE.toNanos(), PAUSE_MAX.toNanos())));
      }
    }
  }

  private void report(RuntimeException failure) {
    if (!closed.isDone() && !problem.equals(failure.toString())) {
      problem = failure.toString();
      LOG.atWarn().setCause(failure).log("the machine pools could not be scaled; trying again");
    }
  }

  /** Gives the turn to another server. Commands that run are left to end by themselves. */
  @Override
  public void close() {
    closed.complete(true);
    worker.interrupt();
    host.join(worker.ended());
  }
}
