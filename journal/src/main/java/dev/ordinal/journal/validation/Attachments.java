package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys that a draft newly attaches to leases, to enforce their limits. Keys that it
 * detaches free no capacity within the same transaction.
 */
final class Attachments {
  private final LeaseView leases;
  private final boolean makesImplicitLeases;
  private final Map<Long, Load> loads = new HashMap<>();
  private final LeaseAllocations allocations;

  /** The keys that the draft newly attaches, over all leases. */
  private int keys;

  /** Those of them that have a time to live. Each needs an implicit lease. */
  private int ownLeases;

  /** The memory that these keys and leases will take. */
  private long bytes;

  private record Load(int keys, long keyBytes) {
    private static final Load NONE = new Load(0, 0);
  }

  Attachments(CurrentState present) {
    this.allocations = new LeaseAllocations(present);
    this.leases = present.leases();
    this.makesImplicitLeases = present.rules().makesImplicitLeases();
  }

  /** Null if {@code key} may be attached as {@code tenure} says. */
  @Nullable Refusal check(Key key, Tenure tenure) {
    return switch (tenure) {
      case Tenure.Forever() -> null;
      case Tenure.Limited _ when !makesImplicitLeases -> null;
      case Tenure.Limited limited ->
          hasCapacityFor(key, LeaseView.LEASE_BYTES) && ownLeases < leases.room().leases()
              ? null
              : new Refusal.LeaseFull(0);
      case Tenure.Leased(long lease) -> check(key, lease);
    };
  }

  private @Nullable Refusal check(Key key, long lease) {
    if (!leases.isAlive(lease)) {
      return new Refusal.LeaseEnded(lease);
    }
    if (leases.isAttached(lease, key)) {
      return null;
    }
    Load load = loads.getOrDefault(lease, Load.NONE);
    LeaseView.LeaseRoom left = leases.room(lease);
    if (load.keys() >= left.keys() || load.keyBytes() + key.length() > left.keyBytes()) {
      return new Refusal.LeaseFull(lease);
    }
    return hasCapacityFor(key, 0) ? null : new Refusal.LeaseFull(0);
  }

  /**
   * Whether all leases together have capacity for {@code key}, and for {@code moreBytes} beside it.
   */
  private boolean hasCapacityFor(Key key, long moreBytes) {
    LeaseView.StoreRoom left = leases.room();
    return keys < left.keys() && bytes + LeaseView.bytesOf(key) + moreBytes <= left.bytes();
  }

  LeaseAllocations allocations() {
    return allocations;
  }

  /** Counts a write that enters the draft with {@code sign} 1, and one that leaves it with -1. */
  void count(Write write, int sign) {
    allocations.count(write, sign);
    if (write.isUntied()) {
      return;
    }
    Key key = write.key();
    switch (write.tenure()) {
      case null -> {}
      case Tenure.Forever() -> {}
      case Tenure.Limited _ when !makesImplicitLeases -> {}
      case Tenure.Limited limited -> {
        keys += sign;
        ownLeases += sign;
        bytes += sign * (LeaseView.LEASE_BYTES + LeaseView.bytesOf(key));
      }
      case Tenure.Leased(long lease) -> count(key, lease, sign);
    }
    write
        .claims()
        .changed()
        .forEach((lease, claim) -> {
          if (claim != 0) {
            count(key, lease, sign);
          }
        });
  }

  private void count(Key key, long lease, int sign) {
    if (!leases.isAttached(lease, key)) {
      keys += sign;
      bytes += sign * LeaseView.bytesOf(key);
      Load load = loads.getOrDefault(lease, Load.NONE);
      loads.put(lease, new Load(load.keys() + sign, load.keyBytes() + (long) sign * key.length()));
    }
  }
}
