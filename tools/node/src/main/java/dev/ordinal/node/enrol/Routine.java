package dev.ordinal.node.enrol;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.common.Backoff;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a step on a thread of its own, also after failures. */
final class Routine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Routine.class);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  interface Step {
    /** Returns the pause before the next step. */
    Duration run() throws InterruptedException;
  }

  private final Semaphore woken = new Semaphore(0);
  private final Thread thread;
  private volatile boolean isClosed;

  /** {@code purpose} continues the words "cannot" in the log. */
  Routine(String purpose, Step step) {
    this.thread = Thread.ofVirtual().name(purpose).unstarted(() -> repeat(purpose, step));
  }

  void start() {
    thread.start();
  }

  /** Ends the present or the next pause. */
  void wake() {
    woken.release();
  }

  private void repeat(String purpose, Step step) {
    Backoff backoff = new Backoff(Duration.ofMillis(250), PATIENCE);
    String logged = "";
    try {
      while (!isClosed) {
        Duration pause;
        try {
          pause = step.run();
          backoff.reset();
          logged = "";
        } catch (RuntimeException e) {
          pause = backoff.next();
          if (!isClosed && !Complaint.words(e).equals(logged)) {
            logged = Complaint.words(e);
            LOG.atWarn().addKeyValue("reason", logged).log("cannot {} yet; trying again", purpose);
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
