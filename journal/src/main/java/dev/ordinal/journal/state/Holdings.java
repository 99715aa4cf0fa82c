package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Ownership;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The {@link Holding} of each {@linkplain Ownership owner ID}. It is derived from sessions and
 * leases, and no outcome depends on it. Implicit leases count for nobody.
 */
final class Holdings {
  private final Map<Long, Holding> byOwner = new HashMap<>();
  private Map<Long, Holding> changed = new HashMap<>();

  void addSessions(long owner, int sessions, long bytes) {
    if (owner != Ownership.NOBODY) {
      add(owner, new Holding(sessions, bytes, 0, 0, 0));
    }
  }

  void addLeases(long owner, int leases, int keys, long bytes) {
    add(owner, new Holding(0, 0, leases, keys, bytes));
  }

  private void add(long owner, Holding more) {
    Holding had = byOwner.getOrDefault(owner, Holding.NONE);
    Holding has =
        new Holding(
            had.sessions() + more.sessions(),
            had.sessionBytes() + more.sessionBytes(),
            had.leases() + more.leases(),
            had.leasedKeys() + more.leasedKeys(),
            had.leaseBytes() + more.leaseBytes());
    if (has.equals(Holding.NONE)) {
      byOwner.remove(owner);
    } else {
      byOwner.put(owner, has);
    }
    changed.put(owner, has);
  }

  /** The present holding of each owner for whom it has changed since the last call. */
  Map<Long, Holding> takeChanged() {
    if (changed.isEmpty()) {
      return Collections.emptyMap();
    }
    Map<Long, Holding> taken = changed;
    changed = new HashMap<>();
    return taken;
  }
}
