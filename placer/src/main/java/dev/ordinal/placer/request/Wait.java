package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import org.jspecify.annotations.Nullable;

/**
 * How a call waits.
 *
 * @param reservations the prefix of the rows of its reservations; null: it reserves nothing
 * @param turn its place in the order of arrival at an earlier stream; 0: it has none
 */
public record Wait(long millis, int priority, @Nullable Key reservations, long turn) {
  public static final Wait NONE = new Wait(0, 0, null, 0);

  public Wait {
    Task.require("milliseconds of a wait", millis, 0, Limits.TTL_MILLIS_MAX);
    Task.require("the turn of a call", turn, 0, Long.MAX_VALUE);
  }
}
