package dev.ordinal.simulation.invariant;

import java.util.ArrayList;
import java.util.List;

/**
 * A read that bears some age sees every command that was acknowledged that long before it began,
 * but for as many as it may lack; in moments of the world, whatever the clock of the replica says.
 */
public final class BoundedReads {
  private static final String NAME = "a read is not older than it may be";

  private record Acknowledged(long time, long slot) {}

  private final List<Acknowledged> acknowledged = new ArrayList<>();

  BoundedReads() {}

  /** A client was told at {@code time} that a command took effect in {@code slot}. */
  public void onAcknowledged(long time, long slot) {
    acknowledged.add(new Acknowledged(time, slot));
  }

  /**
   * {@code member} believes, without asking anew, what a leader answered to a question that left at
   * {@code asked}; it is wanted to be true of {@code since}. Whether something was missed by that
   * or not, it must not be older.
   */
  public void onBelieved(int member, long asked, long since) {
    if (asked < since) {
      throw new Violation(
          NAME,
          "member %d goes by an answer to a question of %d, not of %d or later"
              .formatted(member, asked, since));
    }
  }

  /**
   * A client was shown the state of {@code member} at {@code slot}, and had asked for all that was
   * acknowledged before {@code since} but {@code missingMax}.
   */
  public void onRead(int member, long slot, long since, long missingMax) {
    long missing =
        acknowledged.stream().filter(one -> one.time() < since && one.slot() > slot).count();
    if (missing > missingMax) {
      throw new Violation(
          NAME,
          "a read at member %d shows slot %d and lacks %d commands of those before %d, not %d"
              .formatted(member, slot, missing, since, missingMax));
    }
  }
}
