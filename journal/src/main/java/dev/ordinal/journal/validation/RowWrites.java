package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows, and gives them their allocations. It meets demands at once, or at the end of an
 * alternative. A method returns null unless it refuses.
 */
final class RowWrites {
  private final CurrentState present;
  private final WriteSet writes;
  private final PoolWrites pools;
  private final LeaseAllocations leases;

  /** Those of all alternatives so far. */
  private final List<Placement> placements = new ArrayList<>();

  /** Where the placements of the present alternative begin. */
  private int placementsFrom;

  /** By row, the demands that wait, oldest first. Null while demands are met at once. */
  private @Nullable Map<Key, Postponed> postponed;

  /** Whether the present alternative has a forced demand. */
  private boolean forces;

  /** Made when it is first needed. */
  private @Nullable Holders holders;

  /** {@code place} is that of its entry in the placements, which is empty so far. */
  private record Postponed(Allocator allocator, int place) {}

  RowWrites(CurrentState present, WriteSet writes, PoolWrites pools, LeaseAllocations leases) {
    this.present = present;
    this.writes = writes;
    this.pools = pools;
    this.leases = leases;
  }

  Holders holders() {
    if (holders == null) {
      holders = new Holders(present, writes, placements);
    }
    return holders;
  }

  /** {@code tenure} is null if the row keeps its lease. */
  @Nullable Refusal write(
      Write last, Value value, List<Allocation> allocations, @Nullable Tenure tenure) {
    Key row = last.key();
    if (Allocation.anyReserves(allocations)
        && (tenure == null ? present.leaseOf(row) == 0 : tenure instanceof Tenure.Forever)) {
      return new Refusal.OnPool(row, PoolProblem.ENDLESS_RESERVATION);
    }
    Write write = last.then(new KeyState.Stored(value, allocations), tenure, Claims.NONE);
    writes.add(write);
    return leases.check(write);
  }

  /** Deletes any key, frees its allocations, and drops its postponed demands. */
  void delete(Key key) {
    dropDemands(key);
    pools.delete(key);
  }

  private void dropDemands(Key row) {
    if (postponed != null) {
      postponed.remove(row);
    }
  }

  /**
   * Frees the allocations of a row from the pools in {@code replaced}, or all if that is null. The
   * caller must pass the result to {@link #allocate}, and then write the row.
   */
  Allocator free(Write last, List<Demand> demands, @Nullable KeyRange replaced) {
    dropDemands(last.key());
    List<Allocation> freed = last.state().allocations();
    List<Allocation> kept = List.of();
    if (replaced != null) {
      kept = freed.stream().filter(each -> !replaced.contains(each.pool())).toList();
      freed = freed.stream().filter(each -> replaced.contains(each.pool())).toList();
    }
    pools.free(freed);
    Credit.Terms terms = new Credit.Terms(present.rules(), postponed != null, forces);
    Credit credit = new Credit(terms, writes, pools, freed);
    return new Allocator(
        present, writes, pools, credit, new Allocator.Request(last.key(), demands, kept));
  }

  /** Meets the demands of {@code allocator}, or postpones them. */
  @Nullable Refusal allocate(Allocator allocator) {
    if (allocator.count() > Limits.DEMANDS_MAX) {
      return new Refusal.OnPool(allocator.row(), PoolProblem.ROW_FULL, "", 0, Limits.DEMANDS_MAX);
    }
    Refusal refusal = null;
    if (postponed == null) {
      refusal = allocator.meet();
    } else {
      postponed.put(allocator.row(), new Postponed(allocator, placements.size()));
    }
    if (refusal == null) {
      placements.add(allocator.placement());
    }
    return refusal;
  }

  /** If it {@code postpones}, the demands of {@code next} wait for {@link #meetPostponed}. */
  void begin(Alternative next, boolean postpones) {
    forces = next.hasForcedDemand();
    postponed = postpones ? new LinkedHashMap<>() : null;
  }

  /** Meets the postponed demands of the rows in {@code rows}. */
  @Nullable Refusal meetPostponed(KeyRange rows) {
    if (postponed == null) {
      return null;
    }
    Refusal refusal = null;
    for (Key row : postponed.keySet().stream().filter(rows::contains).toList()) {
      refusal = refusal != null ? refusal : meetPostponed(row);
    }
    return refusal;
  }

  /** Meets the postponed demands of one row, if it has any. */
  @Nullable Refusal meetPostponed(Key row) {
    Postponed waiting = postponed == null ? null : postponed.remove(row);
    if (waiting == null) {
      return null;
    }
    Allocator allocator = waiting.allocator();
    Refusal refusal = allocator.meet();
    if (refusal != null) {
      return refusal;
    }
    placements.set(waiting.place(), allocator.placement());
    holders().add(allocator.placement());
    Write last = writes.find(row);
    Value value = Objects.requireNonNull(last.state().asValue());
    refusal = write(last, value, allocator.allocations(), last.tenure());
    return refusal != null ? refusal : pools.checkSize(row);
  }

  /** Takes the alternative, and returns its placements. */
  List<Placement> keep() {
    int from = placementsFrom;
    endAlternative();
    return switch (placementsFrom - from) {
      case 0 -> List.of();
      case 1 -> List.of(placements.get(from));
      default -> List.copyOf(placements.subList(from, placementsFrom));
    };
  }

  /** The caller has kept or undone its writes. */
  void endAlternative() {
    placementsFrom = placements.size();
  }
}
