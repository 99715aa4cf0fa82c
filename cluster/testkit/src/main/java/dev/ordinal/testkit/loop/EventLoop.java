package dev.ordinal.testkit.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the events of all {@linkplain SimulatedProcess processes}, one at a time and in an order
 * that depends only on the seed. Events run while the test waits for something. Any event may wait
 * too.
 */
public final class EventLoop implements AutoCloseable {

  /** The wall clock at the start, unless the test chooses another time. */
  public static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  /** A wait of the test fails if nothing but polls has run for this long. */
  private static final Duration FUTILE_AFTER = Duration.ofHours(2);

  private final long seed;
  private final SplittableRandom random;
  private final VirtualTime time;
  private final Baton baton = new Baton(this::runEvents);
  private final Set<SimulatedProcess> processes = new LinkedHashSet<>();
  private final List<Consumer<String>> faultListeners = new ArrayList<>();
  private final SimulatedProcess world;

  /** The process whose code runs. */
  private SimulatedProcess running;

  private @Nullable Wait testWait;
  private long testWaitsSinceNanos;
  private @Nullable AssertionError failure;
  private boolean hasFailed;
  private int faults;
  private boolean isClosing;

  public EventLoop(long seed) {
    this(seed, START);
  }

  public EventLoop(long seed, Instant start) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.time = new VirtualTime(start);
    this.world = process("test");
    this.running = world;
  }

  public long seed() {
    return seed;
  }

  /** A generator whose draws do not affect those of others. */
  public RandomGenerator newRandom() {
    return random.split();
  }

  /** The wall clock. */
  public Instant now() {
    return time.now();
  }

  /** Starts a process, which has nothing to do yet. */
  public SimulatedProcess process(String name) {
    SimulatedProcess process = new SimulatedProcess(this, name, random.split());
    processes.add(process);
    process.onKill(() -> processes.remove(process));
    return process;
  }

  /** The process of the test, and of all that no fault affects. */
  public SimulatedProcess world() {
    return world;
  }

  /** Something has happened that may have effects, so the time that follows is not idle. */
  public void markActive() {
    time.markActive();
  }

  /** Skips no idle time while {@code condition} holds, because a long monotonic timer runs. */
  public void stayAwakeWhile(BooleanSupplier condition) {
    time.skipOnlyUnless(condition);
  }

  /** Counts a fault as present for {@code duration}, and then runs {@code end}. */
  public void fault(Duration duration, Runnable end) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("a fault lasts for zero or more, was " + duration);
    }
    faults++;
    markActive();
    world.at(
        now().plus(duration),
        () -> {
          faults--;
          end.run();
        });
  }

  /** Names a fault that begins now, for the report of a failure. */
  public void announce(String fault) {
    faultListeners.forEach(listener -> listener.accept(fault));
  }

  public void announce(String fault, Duration duration) {
    announce(fault + " for " + duration.toMillis() / 1e3 + " s");
  }

  public void onAnnouncement(Consumer<String> listener) {
    faultListeners.add(listener);
  }

  /** Whether a {@link #fault} has yet to end. */
  public boolean hasFaults() {
    return faults > 0;
  }

  /** The time since the last activity. */
  public Duration idleTime() {
    return Duration.ofNanos(time.idleNanos());
  }

  /** The time until the messages on their way have arrived, and all short pauses have ended. */
  public Duration busyTime() {
    return Duration.ofNanos(time.busyNanos());
  }

  /** Runs events until the wall clock shows {@code end}. */
  public void runUntil(Instant end, IdleSkipping skipping) {
    runUntil(new CompletableFuture<>(), end, skipping);
  }

  /** The same, but returns as soon as {@code done} is complete. */
  public void runUntil(CompletableFuture<?> done, Instant end, IdleSkipping skipping) {
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    Timer timer = time().at(end, world, new Timer.Task(() -> reached.complete(true)));
    time.skipping(skipping);
    try {
      world.join(CompletableFuture.anyOf(done, reached));
    } finally {
      time.skipping(IdleSkipping.NEVER);
      timer.cancel();
    }
  }

  /** Makes the test's present or next wait throw {@code error}, unless another one came first. */
  public void fail(AssertionError error) {
    if (failure == null && !isClosing) {
      failure = error;
      hasFailed = true;
    }
  }

  /** The same for an exception of simulated code. */
  public void fail(String who, Throwable cause) {
    fail(
        new AssertionError(
            "seed %s, at %s: %s failed: %s".formatted(seed, now(), who, cause), cause));
  }

  /** Whether the simulation has failed or was given up. Its state says little then. */
  public boolean hasFailed() {
    return hasFailed || (baton.isClosed() && !isClosing);
  }

  VirtualTime time() {
    baton.checkHeld();
    return time;
  }

  /** The process of the calling thread, which is about to wait. */
  SimulatedProcess caller() {
    baton.checkHeld();
    if (baton.isClosed()) {
      throw new IllegalStateException("the simulation is closed");
    }
    return running;
  }

  /** Runs other events until one of them ends {@code wait}. */
  void suspend(Wait wait) {
    SimulatedProcess caller = running;
    boolean isTest = baton.isWithTest();
    if (isTest) {
      testWait = wait;
      testWaitsSinceNanos = time.nanoTime();
    }
    baton.suspend();
    wait.isOver = true;
    running = caller;
    AssertionError found = failure;
    if (isTest && found != null) {
      failure = null;
      throw found;
    }
  }

  private Thread runEvents() {
    while (failure == null && !baton.isClosed()) {
      Timer next = isFutile() ? null : time.next();
      if (next == null) {
        fail(
            new AssertionError(
                "seed %s: the test waits for something that does not happen".formatted(seed)));
        break;
      }
      if (!next.process.holdsBack(next)) {
        switch (next.step) {
          case Timer.Task(Runnable body) -> run(next.process, body);
          case Wait wait when wait.isOver -> {}
          case Wait wait -> {
            return wait.thread;
          }
        }
      }
    }
    return Objects.requireNonNull(testWait).thread;
  }

  private boolean isFutile() {
    long waited = time.nanoTime() - testWaitsSinceNanos;
    return !time.isSkipping() && Math.min(waited, time.idleNanos()) > FUTILE_AFTER.toNanos();
  }

  private void run(SimulatedProcess process, Runnable body) {
    if (!process.isAlive()) {
      return;
    }
    running = process;
    try {
      body.run();
    } catch (Throwable thrown) {
      if (process.isAlive()) {
        fail(process.name(), thrown);
      }
    }
    boolean _ = Thread.interrupted(); // The next event uses the same thread.
  }

  /** Kills all processes, and ends their threads. */
  @Override
  public void close() {
    if (baton.isClosed()) {
      List.copyOf(processes).forEach(SimulatedProcess::abandon);
    } else {
      isClosing = true;
      failure = null;
      List.copyOf(processes).forEach(SimulatedProcess::kill);
      Wait unwound = new Wait();
      time.after(Duration.ofNanos(1), world, unwound);
      suspend(unwound);
    }
    baton.close();
  }
}
