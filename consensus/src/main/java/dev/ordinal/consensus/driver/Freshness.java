package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.Clocks.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the staleness of a replica's state by recent read indexes. A state that has applied a read
 * index has every command acknowledged before that index was requested. Age is measured from before
 * the request, on the requester's clocks, so neither a slow message nor another machine's clock can
 * understate it. Thread-safe.
 *
 * <p>A virtual machine that is paused by its host may see neither clock advance (KVM guests do not
 * until their time is set). It then underestimates the age of its state.
 */
public final class Freshness {
  /** Older read indexes are kept too, because a lagging state may have reached only those. */
  private static final int CONFIRMATIONS_MAX = 32;

  private record Confirmation(Moment asked, RequestAnswer.ReadableAt readable) {}

  private final Clocks clocks;

  /** Newest last. */
  private final Deque<Confirmation> confirmations = new ArrayDeque<>();

  public Freshness(Clocks clocks) {
    this.clocks = clocks;
  }

  /** The time to record before requesting a read index. */
  public Moment now() {
    return clocks.now();
  }

  /** Records the read index {@code readable}, which was requested after {@code asked}. */
  public synchronized void confirmed(Moment asked, RequestAnswer.ReadableAt readable) {
    Confirmation last = confirmations.peekLast();
    if (last != null && !asked.isAfter(last.asked)) {
      return;
    }
    if (last != null && last.readable.equals(readable)) {
      confirmations.removeLast();
    }
    confirmations.addLast(new Confirmation(asked, readable));
    if (confirmations.size() > CONFIRMATIONS_MAX) {
      thin();
    }
  }

  /** Drops every second read index. The count is odd, so the oldest and the newest stay. */
  private void thin() {
    boolean drop = false;
    for (Iterator<Confirmation> all = confirmations.iterator(); all.hasNext(); drop = !drop) {
      Confirmation _ = all.next();
      if (drop) {
        all.remove();
      }
    }
  }

  /**
   * Returns a read index younger than {@code ageMax}: the newest that the state has reached
   * according to {@code isSeen}, or else the newest. Null if all are older.
   */
  public synchronized RequestAnswer.@Nullable ReadableAt within(
      Duration ageMax, Predicate<RequestAnswer.ReadableAt> isSeen) {
    Moment now = clocks.now();
    RequestAnswer.ReadableAt youngest = null;
    for (Iterator<Confirmation> all = confirmations.descendingIterator(); all.hasNext(); ) {
      Confirmation confirmation = all.next();
      if (confirmation.asked.nanosUntil(now) >= ageMax.toNanos()) {
        return youngest;
      }
      if (isSeen.test(confirmation.readable)) {
        return confirmation.readable;
      }
      youngest = youngest == null ? confirmation.readable : youngest;
    }
    return youngest;
  }
}
