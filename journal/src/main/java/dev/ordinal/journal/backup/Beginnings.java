package dev.ordinal.journal.backup;

import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;

/** Lets a history begin at any order ID (I12). */
public final class Beginnings {
  private Beginnings() {}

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
