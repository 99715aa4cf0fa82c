package dev.ordinal.server.rpc.subscribe;

import dev.ordinal.journal.feed.FeedEvent;
import org.jspecify.annotations.Nullable;

/** Spaces out the progress marks of one subscriber. All other events pass at once. */
final class ProgressThrottle {
  private long notBeforeNanos;

  /** The mark that is not sent yet. A later event replaces it. */
  private FeedEvent.@Nullable Progress unsent;

  ProgressThrottle(long nowNanos) {
    this.notBeforeNanos = nowNanos;
  }

  /**
   * Takes the subscription's next event, if it has one, and returns what to send now, if anything.
   *
   * @param intervalNanos the least time from a mark that is sent now to the next
   */
  @Nullable FeedEvent pass(@Nullable FeedEvent event, long nowNanos, long intervalNanos) {
    if (event instanceof FeedEvent.Progress mark) {
      unsent = mark;
    } else if (event != null) {
      unsent = null;
      return event;
    }
    if (nanosUntilDue(nowNanos) > 0) {
      return null;
    }
    FeedEvent due = unsent;
    unsent = null;
    notBeforeNanos = nowNanos + intervalNanos;
    return due;
  }

  /** The time until the unsent mark is due; {@link Long#MAX_VALUE} if there is none. */
  long nanosUntilDue(long nowNanos) {
    return unsent == null ? Long.MAX_VALUE : notBeforeNanos - nowNanos;
  }
}
