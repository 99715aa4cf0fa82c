package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.client.Lease;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Holds one lease after the other for all clients: gives it up after some time, or goes away
 * without a word, so that the store has to end it.
 */
record LeaseHolder(int number, LoadContext context, Chance chance)
    implements Callable<@Nullable Void> {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final long REST_MILLIS_MAX = 200;
  private static final int LOOKS_MAX = 40;

  @Override
  public @Nullable Void call() throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      try (OrdinalClient client =
          OrdinalClient.builder(context.addresses()).readTimeout(PATIENCE).build()) {
        hold(client);
      }
    }
    return null;
  }

  private void hold(OrdinalClient client) throws InterruptedException {
    Duration ttl = Duration.ofMillis(chance.pick(500, 1_000, 3_000));
    long began = System.nanoTime();
    Lease lease;
    try {
      lease = client.lease(ttl);
    } catch (OrdinalException unanswered) {
      return;
    }
    say(began, System.nanoTime(), lease, ttl.toNanos());
    context.workload().offer(lease.id());
    for (int looks = chance.between(1, LOOKS_MAX); looks > 0; looks--) {
      if (!context.rest(chance, REST_MILLIS_MAX)) {
        return;
      }
      look(lease);
    }
    if (chance.oneIn(2)) {
      say(System.nanoTime(), Span.NEVER, lease, 0);
      lease.close();
    }
  }

  /** Its client keeps it alive by itself, and believes that it has not ended only if it has not. */
  private void look(Lease lease) {
    long now = System.nanoTime();
    if (lease.isHeld()) {
      say(now, now, lease, 1);
    }
  }

  private void say(long began, long ended, Lease lease, long time) {
    context.recorder().said(new LeaseCall(new Span(number, began, ended), lease.id(), time));
  }
}
