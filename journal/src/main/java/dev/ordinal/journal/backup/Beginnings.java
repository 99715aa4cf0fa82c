package dev.ordinal.journal.backup;

import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.validation.Horizon;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Lets a history begin at any order ID (I12). */
public final class Beginnings {
  /**
   * A history that replaces another begins this far above the order IDs that are known. The lost
   * store may have given out later ones, which are also fencing tokens.
   */
  public static final long ORDER_MARGIN = 1_000_000_000_000L;

  /** Session IDs skip a multiple of this, since clients may still use the lost store's. */
  private static final long SESSION_GAP = 1L << 32;

  private static final long SESSION_GAPS_MAX = 1 << 16;

  private Beginnings() {}

  /**
   * The order ID that a successor of a history ending at {@code last} adds the margin to. It is the
   * clock wherever possible, so that each successor begins above all earlier ones, even those that
   * it knows nothing of.
   */
  public static long above(long last, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return covers(micros, last) ? micros : last;
  }

  /**
   * Whether the margin above {@code above} clears a history that ends at {@code last}. One that
   * began with a margin has that already. If it got a second one, it would run ahead of the clock.
   */
  public static boolean covers(long above, long last) {
    return above >= last || (last >= ORDER_MARGIN && above > last - ORDER_MARGIN);
  }

  /** The last session ID of a successor. Two with different {@code seed}s rarely share IDs. */
  public static long sessionsAfter(long opened, long seed) {
    return opened + (1 + Math.floorMod(seed, SESSION_GAPS_MAX)) * SESSION_GAP;
  }

  /**
   * The same state as the start of a history, whose first record will follow {@code order}. The
   * floor and the horizon are at {@code order}, because there is no earlier record.
   */
  public static Head at(long order, Head state) {
    return new Head(
        state.history(),
        state.slot(),
        new Head.OrderTip(order, 0, state.order().digest(), 0),
        new Horizon(order, state.horizon().limits()),
        state.clock(),
        state.leasesMade(),
        state.sessionsOpened(),
        new Retention(order, state.retention().policy(), List.of()),
        state.settings(),
        state.times());
  }
}
