package dev.ordinal.cli.undo;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.LeaseTrace;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides how long a reverted key lives. A key that was to expire never becomes permanent. */
public final class Lifetimes {
  private static final int LEASES_MAX = 100_000;

  private final OrdinalClient client;
  private final boolean isSameHistory;
  private final TimesToLive times;
  private final Map<Long, Boolean> isUsable = new HashMap<>();

  /** In another history, the ID of a lease may mean a different one. */
  public Lifetimes(OrdinalClient client, boolean isSameHistory, TimesToLive times) {
    this.times = times;
    this.client = client;
    this.isSameHistory = isSameHistory;
  }

  /**
   * {@code past} keeps its lease if the caller can still use that, and else gets a time to live.
   */
  public @Nullable KeyContent restored(@Nullable KeyContent past, LeaseTrace trace) {
    if (past == null || (past.isPermanent() && !ExpiringKeys.isLock(past.content()))) {
      return past;
    }
    if (isUsable.size() == LEASES_MAX) {
      isUsable.clear();
    }
    return past.hasLease() && isSameHistory && isUsable.computeIfAbsent(past.lease(), this::ask)
        ? past
        : KeyContent.withTimeToLive(past.stored(), times.millis(trace.remainingMillis()));
  }

  private boolean ask(long lease) {
    try {
      return client.admin().leases().describe(lease).isPresent();
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.REFUSED) {
        throw failure;
      }
      return false; // It belongs to another identity.
    }
  }
}
