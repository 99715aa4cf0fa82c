package dev.ordinal.node.enrol;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.common.Backoff;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a step on a thread of its own, also after failures. */
public final class Routine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Routine.class);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** One round of the work. */
  public interface Step {
    /** Returns the pause before the next step. */
    Duration run() throws InterruptedException;
  }

  private final Semaphore woken = new Semaphore(0);
  private final Thread thread;
  private volatile boolean isClosed;
  private volatile Optional<String> problem = Optional.empty();

  /** {@code purpose} continues the words "cannot" in the log. */
  public Routine(String purpose, Step step) {
    this.thread = Thread.ofVirtual().name(purpose).unstarted(() -> repeat(purpose, step));
  }

  public void start() {
    thread.start();
  }

  /** Ends the present or the next pause. */
  public void wake() {
    woken.release();
  }

  /** Why the last step has failed; empty if it has not. */
  Optional<String> problem() {
    return problem;
  }

  private void repeat(String purpose, Step step) {
    Backoff backoff = new Backoff(Duration.ofMillis(250), PATIENCE);
    try {
      while (!isClosed) {
        Duration pause;
        try {
          pause = step.run();
          backoff.reset();
          problem = Optional.empty();
        } catch (RuntimeException e) {
          pause = backoff.next();
          String why = "cannot %s: %s".formatted(purpose, Complaint.words(e));
          if (!isClosed && !problem.equals(Optional.of(why))) {
            problem = Optional.of(why);
            LOG.atWarn().log("{}; trying again", why);
          }
        }
        boolean _ = woken.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        woken.drainPermits();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, PATIENCE);
  }
}
