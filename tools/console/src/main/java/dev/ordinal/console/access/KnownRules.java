package dev.ordinal.console.access;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessRules;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The access rules that one client may see, about a second old. While the store does not answer,
 * the last ones hold for a while: that is when operators need the console most.
 */
final class KnownRules {
  private static final Duration FRESH = Duration.ofSeconds(1);
  private static final Duration STALE_MAX = Duration.ofMinutes(15);

  private final OrdinalClient client;
  private final ReentrantLock asking = new ReentrantLock();
  private volatile @Nullable Known known;
  private volatile @Nullable OrdinalException failure;
  private long askedNanos = System.nanoTime() - FRESH.toNanos();

  private record Known(AccessRules rules, long readNanos) {}

  KnownRules(OrdinalClient client) {
    this.client = client;
  }

  /** Throws {@link OrdinalException} if the store refuses the client, or has long been silent. */
  AccessRules get() {
    // Once the store has failed to answer, only one request at a time waits for it.
    if (failure == null) {
      asking.lock();
      askIfDueAndUnlock();
    } else if (asking.tryLock()) {
      askIfDueAndUnlock();
    }
    OrdinalException why = failure;
    Known last = known;
    if (last == null || System.nanoTime() - last.readNanos() > STALE_MAX.toNanos()) {
      throw Objects.requireNonNull(why == null ? failure : why);
    }
    return last.rules();
  }

  private void askIfDueAndUnlock() {
    try {
      if (System.nanoTime() - askedNanos >= FRESH.toNanos()) {
        ask();
        askedNanos = System.nanoTime();
      }
    } finally {
      asking.unlock();
    }
  }

  private void ask() {
    try {
      known = new Known(client.admin().access().rules(), System.nanoTime());
      failure = null;
    } catch (OrdinalException e) {
      failure = e;
      if (e.kind() != OrdinalException.Kind.UNAVAILABLE
          && e.kind() != OrdinalException.Kind.TIMED_OUT) {
        known = null;
      }
    }
  }
}
