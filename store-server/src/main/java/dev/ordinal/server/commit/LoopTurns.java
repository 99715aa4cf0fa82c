package dev.ordinal.server.commit;

import dev.ordinal.server.backlog.Sender;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares the time of one event loop among the senders whose transactions it decodes and checks.
 * After a slice of that work, the loop first serves its sockets, and so light clients and
 * consensus. The remaining work takes turns. Confined to its loop.
 */
final class LoopTurns {
  private static final Logger LOG = LoggerFactory.getLogger(LoopTurns.class);

  static final long SLICE_NANOS = Duration.ofMillis(2).toNanos();

  /** So small a job does not wait for other senders. */
  static final int SMALL_BYTES = 1 << 10;

  /**
   * Beyond this, a sender that waits beside others gets no more jobs. Beyond twice this, none does,
   * except a second sender, which the first could otherwise shut out.
   */
  static final long BYTES_MAX = 4 << 20;

  private final Executor afterSockets;
  private final LongSupplier clock;
  private final SequencedMap<Sender, Queue<Job>> turns = new LinkedHashMap<>();
  private long waitingBytes;
  private long spentNanos;
  private boolean isPlanned;

  /** Work that can be done in small steps. */
  interface Job {
    Sender sender();

    /** Its size, which does not change. */
    long bytes();

    /** Does a step, and returns whether that was the last one. */
    boolean step();

    /** Called instead of any step. */
    void refuse(long waitingBytes);
  }

  /** {@code afterSockets} runs a task on the loop, when that has read its sockets again. */
  LoopTurns(Executor afterSockets, LongSupplier clock) {
    this.afterSockets = afterSockets;
    this.clock = clock;
  }

  /** The jobs of one sender keep their order. */
  void add(Job job) {
    Queue<Job> own = turns.isEmpty() ? null : turns.get(job.sender());
    boolean isSmall = own == null && job.bytes() <= SMALL_BYTES;
    while (isSmall || (turns.isEmpty() && spentNanos < SLICE_NANOS)) {
      if (timedStep(job)) {
        planIfSpent();
        return;
      }
      if (!isSmall && spentNanos >= SLICE_NANOS) {
        keep(job);
        return;
      }
    }
    boolean isSecond = own == null && turns.size() == 1;
    if (isSecond || waitingBytes < (own == null || turns.size() == 1 ? 2 * BYTES_MAX : BYTES_MAX)) {
      keep(job);
    } else {
      job.refuse(waitingBytes);
    }
  }

  private void keep(Job job) {
    turns.computeIfAbsent(job.sender(), _ -> new ArrayDeque<>()).add(job);
    waitingBytes += job.bytes();
    planIfSpent();
  }

  private boolean timedStep(Job job) {
    long began = clock.getAsLong();
    boolean isDone = true;
    try {
      isDone = job.step();
    } catch (RuntimeException e) {
      // Its client times out. The turns of all others must go on.
      LOG.atError().setCause(e).log("failed to take in transactions");
    }
    spentNanos += clock.getAsLong() - began;
    return isDone;
  }

  private void planIfSpent() {
    if (!isPlanned && spentNanos >= SLICE_NANOS) {
      isPlanned = true;
      afterSockets.execute(this::nextSlice);
    }
  }

  private void nextSlice() {
    spentNanos = 0;
    while (!turns.isEmpty() && spentNanos < SLICE_NANOS) {
      Map.Entry<Sender, Queue<Job>> first = turns.firstEntry();
      Queue<Job> jobs = first.getValue();
      if (timedStep(jobs.element())) {
        waitingBytes -= jobs.remove().bytes();
      }
      if (jobs.isEmpty()) {
        turns.remove(first.getKey());
      } else {
        turns.putLast(first.getKey(), jobs);
      }
    }
    isPlanned = false;
    planIfSpent();
  }
}
