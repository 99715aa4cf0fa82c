package dev.ordinal.testkit;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Internal;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A program of a simulated cluster that uses the store, and the faults that it can suffer. Each
 * fault begins at once, and takes its course while the test lets time pass. It does nothing to a
 * program that has ended.
 */
public abstract class Program {

  /** Others notice a crash when the leases of the program have expired. */
  private static final Duration NOTICED_AFTER = Duration.ofSeconds(12);

  private final EventLoop loop;
  private final SimulatedStore store;
  private SimulatedProcess process;

  Program(EventLoop loop, SimulatedStore store, String name) {
    this.loop = loop;
    this.store = store;
    this.process = loop.process(name);
  }

  /** Starts the program. It runs as an event of its process, and may wait. */
  abstract void main(SimulatedProcess own, OrdinalClient client);

  /** Runs {@link #main} when time passes. The future completes when that returns. */
  final CompletableFuture<Void> launch() {
    SimulatedProcess own = process;
    loop.markActive();
    OrdinalClient client = store.client(own); // Now, so that faults can strike before it runs.
    return own.start(own.name(), Thread::new, () -> main(own, client)).ended();
  }

  final SimulatedProcess process() {
    return process;
  }

  /** Whether it has neither crashed nor stopped. */
  public final boolean isRunning() {
    return process.isAlive();
  }

  /** Ends it without warning. Transactions that it has sent may still commit. */
  public final void crash() {
    if (isRunning()) {
      loop.announce(this + " crashes");
      process.kill();
      loop.fault(NOTICED_AFTER, () -> {});
    }
  }

  /** Starts it anew, after a crash if it is still running. */
  public final void restart() {
    crash();
    loop.announce(this + " restarts");
    process = loop.process(process.name());
    var _ = launch();
  }

  /** Pauses it, as a long garbage collection does. After 10 s its leases expire. */
  public final void freeze(Duration duration) {
    loop.fault(duration, process::thaw);
    loop.announce(this + " is frozen", duration);
    process.freeze();
  }

  /** Lets its wall clock be ahead by this much, until it restarts. */
  @Internal
  public final void setClockError(Duration error) {
    process.setClockError(error);
  }

  /** Loses all messages between it and the store. */
  public final void cutOff(Duration duration) {
    loop.announce(this + " is cut off", duration);
    store.cutOff(process, duration);
  }

  /** Commits its next transaction, and loses the answer. Its client asks again, and gets it. */
  public final void loseNextAnswer() {
    loop.announce(this + " loses its next answer");
    store.loseNextAnswer(process);
  }

  /** The same, and cuts it off then. From 10 s on, it never learns the outcome. */
  public final void loseNextAnswer(Duration thenCutOff) {
    loop.announce(this + " loses its next answer, and is then cut off", thenCutOff);
    store.loseNextAnswer(process, thenCutOff);
  }

  /** Holds back all changes from its copy of the cluster, so that it decides on an old state. */
  public final void delayMirror(Duration duration) {
    loop.announce(this + " has a late mirror", duration);
    store.delayMirrors(process, duration);
  }

  /** Ends its leases in the store, while it believes that it holds them. */
  public final void expireLeases() {
    loop.announce(this + " loses its leases");
    store.expireLeases(process);
  }

  @Override
  public String toString() {
    return process.name();
  }
}
