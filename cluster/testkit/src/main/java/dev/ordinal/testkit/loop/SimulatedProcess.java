package dev.ordinal.testkit.loop;

import dev.ordinal.common.Host;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The host of one simulated program, which can be frozen and killed. Its code takes no virtual
 * time. A thread belongs to the process that started it, whichever host it waits through.
 */
public final class SimulatedProcess implements Host, Executor {

  private final EventLoop loop;
  private final String name;
  private final RandomGenerator random;
  private final Map<Thread, Wait> waits = new LinkedHashMap<>();

  /** Waiting threads that were interrupted. A real interrupt would wake them out of turn. */
  private final Set<Thread> interrupted = new LinkedHashSet<>();

  private final List<Timer> heldBack = new ArrayList<>();
  private final List<Runnable> killListeners = new ArrayList<>();
  private Duration clockError = Duration.ZERO;
  private int freezes;
  private boolean isAlive = true;

  SimulatedProcess(EventLoop loop, String name, RandomGenerator random) {
    this.loop = loop;
    this.name = name;
    this.random = random;
  }

  public String name() {
    return name;
  }

  public boolean isAlive() {
    return isAlive;
  }

  public boolean isFrozen() {
    return freezes > 0;
  }

  /** Runs {@code body} after the events that are due now. */
  @Override
  public void execute(Runnable body) {
    schedule(Duration.ZERO, body);
  }

  /** Runs {@code body} after a time on the monotonic clock, which does not count skipped time. */
  public Timer schedule(Duration delay, Runnable body) {
    return loop.time().after(delay, this, new Timer.Task(body));
  }

  /** Runs {@code body} when the wall clock shows {@code moment}. That counts as activity. */
  public Timer at(Instant moment, Runnable body) {
    return loop.time()
        .at(
            moment,
            this,
            new Timer.Task(() -> {
              loop.markActive();
              body.run();
            }));
  }

  /** Ends it. Its events are dropped, and each of its waits throws an error. */
  public void kill() {
    if (isAlive) {
      isAlive = false;
      freezes = 0;
      heldBack.clear();
      loop.markActive();
      waits.values().forEach(this::resume);
      List.copyOf(killListeners).forEach(Runnable::run);
      killListeners.clear();
    }
  }

  /** Calls {@code listener} when it is killed. It must not block. */
  public void onKill(Runnable listener) {
    killListeners.add(listener);
  }

  /** Ends its threads after the simulation was given up, in no order. */
  void abandon() {
    isAlive = false;
    List.copyOf(waits.keySet()).forEach(LockSupport::unpark);
  }

  /** Holds back its events until {@link #thaw} has been called as often. */
  public void freeze() {
    freezes += isAlive ? 1 : 0;
    loop.markActive();
  }

  public void thaw() {
    if (isFrozen() && --freezes == 0) {
      heldBack.forEach(Timer::enqueue);
      heldBack.clear();
      loop.markActive();
    }
  }

  boolean holdsBack(Timer due) {
    return isFrozen() && heldBack.add(due);
  }

  @Override
  public long nanoTime() {
    return loop.time().nanoTime();
  }

  @Override
  public long processorNanos() {
    return 0;
  }

  @Override
  public InstantSource clock() {
    return () -> loop.now().plus(clockError);
  }

  /** Lets its wall clock be ahead by this much. */
  public void setClockError(Duration error) {
    clockError = error;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public UUID randomUuid() {
    long version4 = (random.nextLong() & ~0xF000L) | 0x4000L;
    return new UUID(version4, (random.nextLong() >>> 2) | Long.MIN_VALUE);
  }

  @Override
  public Worker start(String threadName, ThreadFactory threads, Runnable body) {
    SimulatedThread worker = new SimulatedThread();
    execute(() -> worker.run(body));
    return worker;
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    boolean _ = await(new CompletableFuture<>(), time);
  }

  @Override
  public void await(CompletableFuture<?> future) throws InterruptedException {
    if (!future.isDone()) {
      loop.caller().suspend(future, null);
    }
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
    if (!future.isDone()) {
      loop.caller().suspend(future, timeout);
    }
    return future.isDone();
  }

  @Override
  public <T extends @Nullable Object> T join(CompletableFuture<T> future) {
    boolean wasInterrupted = false;
    while (!future.isDone()) {
      try {
        await(future);
      } catch (InterruptedException later) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return future.join();
  }

  @Override
  public void onTimeout(CompletableFuture<?> future, Duration timeout, Runnable action) {
    Timer timer = schedule(timeout, action);
    var _ = future.whenComplete((_, _) -> timer.cancel());
  }

  private void suspend(CompletableFuture<?> future, @Nullable Duration timeout)
      throws InterruptedException {
    checkMayGoOn(Thread.interrupted());
    Wait wait = new Wait();
    Timer timer = timeout == null ? null : loop.time().after(timeout, this, wait);
    var _ = future.whenComplete((_, _) -> resume(wait));
    waits.put(wait.thread, wait);
    try {
      loop.suspend(wait);
    } finally {
      waits.remove(wait.thread);
      if (timer != null) {
        timer.cancel();
      }
    }
    checkMayGoOn(interrupted.remove(wait.thread));
  }

  private void checkMayGoOn(boolean isInterrupted) throws InterruptedException {
    if (!isAlive) {
      throw new Killed(name);
    } else if (isInterrupted) {
      throw new InterruptedException();
    }
  }

  private void resume(Wait wait) {
    if (!wait.isOver) {
      loop.time().after(Duration.ZERO, this, wait);
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Unwinds a thread of a killed process. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;

    Killed(String process) {
      super(process + " was killed", null, false, false);
    }
  }

  /** An event that others can interrupt and wait for. */
  private final class SimulatedThread implements Worker {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private @Nullable Thread thread;
    private boolean startsInterrupted;

    void run(Runnable body) {
      thread = Thread.currentThread();
      if (startsInterrupted) {
        thread.interrupt();
      }
      try {
        body.run();
      } finally {
        thread = null;
        ended.complete(null);
      }
    }

    @Override
    public void interrupt() {
      Wait wait = waits.get(thread);
      if (wait != null) {
        interrupted.add(wait.thread);
        resume(wait);
      } else if (thread != null) {
        thread.interrupt();
      } else {
        startsInterrupted = true;
      }
    }

    @Override
    public CompletableFuture<Void> ended() {
      return ended;
    }
  }
}
