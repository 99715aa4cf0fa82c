package dev.ordinal.testkit.loop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets exactly one thread of a simulation run: the test's, or one of the virtual threads that run
 * events. An event that waits keeps its thread, and a spare one runs the next events. Only the
 * holder touches the state of the simulation, so that needs no locks.
 */
final class Baton {

  private static final Executor NEXT_LOOK =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

  /**
   * A holder that is blocked at this many looks in a row waits for something that cannot happen.
   */
  private static final int BLOCKED_LOOKS_MAX = 200;

  private final Supplier<Thread> runEvents;
  private final Deque<Thread> spare = new ArrayDeque<>();

  /** Null while the test runs. It may use another thread for each call. */
  private volatile @Nullable Thread holder;

  private volatile boolean isClosed;

  /** The test's thread while it is parked. */
  private volatile @Nullable Thread watcher;

  private final AtomicBoolean hasAlarm = new AtomicBoolean();

  /** Replaced at each pass, so that the test can see progress. */
  private volatile Object turn = new Object();

  /**
   * @param runEvents runs events until one resumes a thread, and returns that thread
   */
  Baton(Supplier<Thread> runEvents) {
    this.runEvents = runEvents;
  }

  boolean isWithTest() {
    return holder == null;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Throws if the calling thread may not use the simulation now. */
  void checkHeld() {
    Thread present = holder;
    if (present != null && !present.equals(Thread.currentThread()) && !isClosed) {
      throw new IllegalStateException(
          ("the thread '%s' uses a simulation while it runs; call it only from the test's thread"
                  + " and from the callbacks of schedulers")
              .formatted(Thread.currentThread().getName()));
    }
  }

  /** Lets events run until one of them resumes the calling thread, or the simulation is closed. */
  void suspend() {
    boolean isTest = isWithTest();
    if (spare.isEmpty()) {
      Thread fresh = Thread.ofVirtual().name("simulation").unstarted(this::serve);
      holder = fresh;
      fresh.start();
    } else {
      passTo(spare.pop());
    }
    if (isTest) {
      watch();
      holder = null;
    } else {
      awaitTurn();
    }
  }

  private void serve() {
    while (!isClosed) {
      Thread resumed = runEvents.get();
      if (!isClosed) {
        spare.push(Thread.currentThread());
        passTo(resumed);
        awaitTurn();
      }
    }
  }

  private void passTo(Thread next) {
    turn = new Object();
    holder = next;
    LockSupport.unpark(next);
  }

  private void awaitTurn() {
    while (!Thread.currentThread().equals(holder) && !isClosed) {
      LockSupport.park(this);
    }
  }

  /** The wait of the test, which gives up on a simulation that is stuck. */
  private void watch() {
    int blockedLooks = 0;
    Object lastTurn = turn;
    for (Thread other = holder;
        other != null && !other.equals(Thread.currentThread());
        other = holder) {
      boolean isBlocked = other.getState() != Thread.State.RUNNABLE && turn.equals(lastTurn);
      blockedLooks = isBlocked ? blockedLooks + 1 : 0;
      lastTurn = turn;
      if (Thread.currentThread().isInterrupted()) {
        throw abandon(other, "the test was interrupted while the simulation ran");
      } else if (blockedLooks > BLOCKED_LOOKS_MAX) {
        throw abandon(
            other,
            "simulated code waits for a thread, lock or future outside the simulation; it may wait"
                + " only for calls and futures of the client and of the kit");
      }
      awaitLook();
    }
  }

  /**
   * Many short waits share one alarm, because each timer of a virtual thread wakes another thread.
   */
  private void awaitLook() {
    watcher = Thread.currentThread();
    if (hasAlarm.compareAndSet(false, true)) {
      NEXT_LOOK.execute(() -> {
        hasAlarm.set(false);
        LockSupport.unpark(watcher);
      });
    }
    LockSupport.park(this);
    watcher = null;
  }

  private IllegalStateException abandon(Thread running, String why) {
    IllegalStateException place = new IllegalStateException("the simulation is here");
    place.setStackTrace(running.getStackTrace());
    isClosed = true;
    running.interrupt();
    return new IllegalStateException(why, place);
  }

  /** Ends the spare threads. */
  void close() {
    isClosed = true;
    spare.forEach(LockSupport::unpark);
  }
}
