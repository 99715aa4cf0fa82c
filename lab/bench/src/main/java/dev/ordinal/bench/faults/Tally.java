package dev.ordinal.bench.faults;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Write;
import java.util.Locale;
import java.util.concurrent.Semaphore;

/** Sends transactions from one thread, and counts their answers. */
final class Tally {
  private final int inFlightMax;
  private final Semaphore slots;
  private final Multiset<Answer> answers = ConcurrentHashMultiset.create();
  private int sent;

  Tally(int inFlightMax) {
    this.inFlightMax = inFlightMax;
    this.slots = new Semaphore(inFlightMax);
  }

  /** For an open loop, which never waits for an answer. */
  static Tally unlimited() {
    return new Tally(Integer.MAX_VALUE);
  }

  /** First waits until fewer than the most transactions are in flight. */
  void send(Write write) throws InterruptedException {
    slots.acquire();
    sent++;
    var _ =
        write
            .send()
            .thenAccept(answer -> {
              answers.add(answer);
              slots.release();
            });
  }

  /** Waits until every transaction has been answered or has timed out. */
  void drain() throws InterruptedException {
    slots.acquire(inFlightMax);
    slots.release(inFlightMax);
  }

  int sent() {
    return sent;
  }

  int count(Answer answer) {
    return answers.count(answer);
  }

  boolean hasAllCommitted() {
    return count(Answer.COMMITTED) == sent;
  }

  /** The shares of the transactions that were not acknowledged, for people. */
  String failures() {
    return String.format(
        Locale.ROOT,
        "%.1f %% refused, %.1f %% unknown",
        100.0 * count(Answer.REFUSED) / sent,
        100.0 * count(Answer.UNKNOWN) / sent);
  }
}
