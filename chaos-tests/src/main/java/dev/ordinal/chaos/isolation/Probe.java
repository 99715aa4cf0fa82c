package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;
import static dev.ordinal.chaos.isolation.Time.SECOND;

import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import java.util.function.LongConsumer;

/**
 * A light sender, which commits one small command after the other.
 *
 * @param waited is told the time from each command's first attempt to its commit
 */
record Probe(Sender sender, long cost, Leader leader, LongConsumer waited) {
  private static final long PAUSE = 20 * MILLISECOND;

  void start() {
    if (!leader.time().isOver()) {
      attempt(leader.time().now());
    }
  }

  private void attempt(long since) {
    Time time = leader.time();
    Waiter waiter = Waiter.of(sender, time.now(), 10 * SECOND, () -> false);
    leader.offer(
        new Proposal(
            Shape.SMALL,
            cost,
            waiter,
            committed -> {
              if (committed) {
                waited.accept(time.now() - since);
              }
              time.after(PAUSE, committed ? this::start : () -> attempt(since));
            }));
  }
}
