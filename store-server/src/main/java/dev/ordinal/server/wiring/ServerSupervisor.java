package dev.ordinal.server.wiring;

import dev.ordinal.consensus.driver.Halt;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DamageMarkers;
import dev.ordinal.server.data.Part;
import dev.ordinal.server.data.Repair;
import dev.ordinal.server.data.Replacement;
import dev.ordinal.server.data.RestoredFolder;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.data.Succession;
import dev.ordinal.server.data.UnsafeRecovery;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the server inside this process, to install a snapshot or to repair its data. Both
 * replace log, ballots and state together, which a running replica cannot do. So the same startup
 * code handles a normal installation and one that a crash interrupted.
 */
public final class ServerSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerSupervisor.class);

  private final ServerConfig config;
  private final Stores stores;
  private final Halt halt;
  private final DamageMarkers markers;
  private final Repair repair;
  private StoreServer server;
  private volatile boolean closed;

  /** Repairs the data directory if needed, and starts a {@link StoreServer}. */
  public static ServerSupervisor start(ServerConfig config, Halt halt) {
    return start(config, Stores.DIRECT, halt);
  }

  /** The same, with log and state reached through {@code stores}. */
  public static ServerSupervisor start(ServerConfig config, Stores stores, Halt halt) {
    return new ServerSupervisor(config, stores, halt);
  }

  private ServerSupervisor(ServerConfig config, Stores stores, Halt halt) {
    this.config = config;
    this.stores = stores;
    this.halt = halt;
    RestoredFolder.adopt(config.node().dir());
    this.markers = new DamageMarkers(config.node().dir());
    var supplier =
        new StateSupplier(config.node().dir(), () -> config.loops("snapshots", 1), () -> closed);
    this.repair = new Repair(config.node().dir(), supplier::fetch);
    synchronized (this) {
      this.server = open();
    }
  }

  /** Repairs each part at most once. If it is damaged again at once, the start fails. */
  private StoreServer open() {
    Set<Part> repaired = EnumSet.noneOf(Part.class);
    Replacement.requireNone(config.node().dir());
    UnsafeRecovery.requireFinished(config.node().dir());
    while (true) {
      repair.run();
      try {
        return new StoreServer(config, stores, this::halt, new Restarts());
      } catch (RuntimeException e) {
        Part damaged = Part.damagedBy(e);
        if (damaged == null || !repaired.add(damaged)) {
          throw e;
        }
        markers.note(damaged, String.valueOf(e.getMessage()));
      }
    }
  }

  /** The current server. */
  public synchronized StoreServer server() {
    return server;
  }

  /** Records the damage for the next start, then stops the process. */
  private void halt(Halt.Reason reason, Throwable failure) {
    try {
      Part damaged = Part.damagedBy(failure);
      if (damaged != null) {
        markers.note(damaged, String.valueOf(failure.getMessage()));
      }
    } catch (UncheckedIOException e) {
      LOG.atWarn().setCause(e).log("cannot write the damage marker");
    } finally {
      halt.halt(reason, failure);
    }
  }

  /** The restart requests of one server. Only the first counts. */
  private final class Restarts implements Restarter {
    private final AtomicBoolean granted = new AtomicBoolean();
    private final UUID history = DataDirectory.identify(config.node().dir()).historyId();

    @Override
    public void restartForSnapshot() {
      if (granted.compareAndSet(false, true)) {
        restartSoon("to install a snapshot");
      }
    }

    @Override
    public void restartToRepair(Part part, String why) {
      if (granted.compareAndSet(false, true)) {
        try {
          markers.note(part, why);
          restartSoon("to repair its data: " + why);
        } catch (UncheckedIOException e) {
          // Without the marker, a restart would serve the same damaged data.
          LOG.error("cannot note that the data needs repair: {}", why);
          halt.halt(Halt.Reason.UNEXPECTED, e);
        }
      }
    }

    @Override
    public void stopIfReplacedBy(UUID other) {
      if (Succession.replaces(other, history) && granted.compareAndSet(false, true)) {
        Thread.ofPlatform().name("replaced").start(() -> stopForGood(other));
      }
    }
  }

  /** It does not drain the running calls, which would commit more. */
  private void stopForGood(UUID successor) {
    RuntimeException why = Replacement.note(config.node().dir(), successor);
    LOG.error("{}", why.getMessage());
    halt.halt(Halt.Reason.UNEXPECTED, why);
  }

  /** Uses a new thread, because closing the server joins the requesting one. */
  private void restartSoon(String why) {
    Thread.ofPlatform().name("restart").start(() -> restart(why));
  }

  private synchronized void restart(String why) {
    if (closed) {
      return;
    }
    LOG.info("restarting {}", why);
    server.close();
    try {
      server = open();
    } catch (RuntimeException e) {
      if (!closed) {
        LOG.atError().setCause(e).log("restart failed");
        halt.halt(Halt.Reason.UNEXPECTED, e);
      }
    }
  }

  /** Closes like {@link #close}, but a leader first hands over its leadership. */
  public void retire() {
    closed = true;
    synchronized (this) {
      server.handOver();
      server.close();
    }
  }

  /** Also aborts a start that is waiting for a snapshot. */
  @Override
  public void close() {
    closed = true;
    synchronized (this) {
      server.close();
    }
  }
}
