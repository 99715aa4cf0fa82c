package dev.ordinal.console.access;

import dev.ordinal.client.AccessRules;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The access rules that one client may see, at most a second old. While the store does not answer,
 * the last ones hold for a while: that is when operators need the console most.
 */
final class KnownRules {
  private static final Duration FRESH = Duration.ofSeconds(1);
  private static final Duration STALE_MAX = Duration.ofMinutes(15);

  private final OrdinalClient client;
  private @Nullable Known known;
  private long askedNanos = System.nanoTime() - FRESH.toNanos();
  private @Nullable OrdinalException failure;

  private record Known(AccessRules rules, long readNanos) {
    boolean isYoungerThan(Duration age) {
      return System.nanoTime() - readNanos < age.toNanos();
    }
  }

  KnownRules(OrdinalClient client) {
    this.client = client;
  }

  /** Throws {@link OrdinalException} if the store refuses the client, or has long been silent. */
  synchronized AccessRules get() {
    if (System.nanoTime() - askedNanos >= FRESH.toNanos()) {
      read();
    }
    Known last = known;
    if (last == null || !last.isYoungerThan(STALE_MAX)) {
      throw Objects.requireNonNull(failure);
    }
    return last.rules();
  }

  private void read() {
    try {
      known = new Known(client.access().rules(), System.nanoTime());
    } catch (OrdinalException e) {
      failure = e;
      if (e.kind() == OrdinalException.Kind.REFUSED) {
        known = null;
      }
    }
    askedNanos = System.nanoTime();
  }
}
