package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.settings.ReplayRules;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Tenure;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limit on the allocations of a lease. It counts the net change, and checks at the end
 * of an alternative, so the rows of a full lease can be replaced.
 *
 * <p>Under {@link ReplayRules#countsOnlyAddedAllocations} it checks each write, and treats all rows
 * with a time to live as one lease.
 */
final class LeaseAllocations {
  /** Stands for the leases that the transaction makes for a time to live. */
  private static final long IMPLICIT = 0;

  private final CurrentState present;
  private final boolean countsNet;

  /** By lease, how many more allocations its rows get. */
  private final Map<Long, Integer> added = new HashMap<>();

  /** By lease, the last row of this alternative that has added to it. */
  private final NavigableMap<Long, Key> unchecked = new TreeMap<>();

  LeaseAllocations(CurrentState present) {
    this.present = present;
    this.countsNet = !present.rules().countsOnlyAddedAllocations();
  }

  /** Counts a write that enters the draft with {@code sign} 1, and one that leaves it with -1. */
  void count(Write write, int sign) {
    Write.Prior prior = write.prior();
    if (countsNet && prior != null && prior.lease() != 0 && prior.allocations() > 0) {
      added.merge(prior.lease(), -sign * prior.allocations(), Integer::sum);
    }
    int more = addedBy(write);
    if (more > 0) {
      added.merge(leaseOf(write), sign * more, Integer::sum);
    }
  }

  private int addedBy(Write write) {
    if (write.tenure() instanceof Tenure.Forever) {
      return 0;
    }
    int count = write.state().allocations().size();
    if (countsNet) {
      return count > 0 && leaseOf(write) != IMPLICIT ? count : 0;
    }
    Write.Prior prior = write.prior();
    if (write.tenure() instanceof Tenure.Leased(long lease)) {
      return prior != null && prior.lease() == lease
          ? Math.max(0, count - prior.allocations())
          : count;
    }
    return write.tenure() instanceof Tenure.Limited ? count : 0;
  }

  private long leaseOf(Write write) {
    if (write.tenure() == null) {
      return present.leases().leaseOf(write.key());
    }
    return write.tenure() instanceof Tenure.Leased(long lease) ? lease : IMPLICIT;
  }

  /** Checks {@code write}, which is counted, or notes it for {@link #checkEnd}. */
  @Nullable Refusal check(Write write) {
    if (addedBy(write) == 0) {
      return null;
    }
    if (!countsNet) {
      return check(leaseOf(write), write.key());
    }
    unchecked.put(leaseOf(write), write.key());
    return null;
  }

  /** Null if the alternative may end here. */
  @Nullable Refusal checkEnd() {
    Refusal refusal = null;
    while (refusal == null && !unchecked.isEmpty()) {
      Map.Entry<Long, Key> next = unchecked.pollFirstEntry();
      refusal = check(next.getKey(), next.getValue());
    }
    return refusal;
  }

  private @Nullable Refusal check(long lease, Key row) {
    int before = lease == IMPLICIT ? 0 : present.leases().allocations(lease, present);
    return before + added.getOrDefault(lease, 0) <= Limits.LEASE_ALLOCATIONS_MAX
        ? null
        : new Refusal.OnPool(row, PoolProblem.LEASE_FULL, "", 0, Limits.LEASE_ALLOCATIONS_MAX);
  }

  void undo() {
    unchecked.clear();
  }
}
