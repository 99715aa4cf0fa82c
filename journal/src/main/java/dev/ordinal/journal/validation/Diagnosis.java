package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.outcome.UnmetDemand;
import dev.ordinal.journal.outcome.UnmetDemand.Candidates;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.pool.Shortage;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Explains why the {@link Allocator} could not meet a demand. */
final class Diagnosis {
  private static final Candidates FULL = new Candidates(1, 0, 0, 0, 0);
  private static final Candidates CLOSED = new Candidates(0, 1, 0, 0, 0);
  private static final Candidates MISSING = new Candidates(0, 0, 1, 0, 0);
  private static final Candidates TOO_SMALL = new Candidates(1, 0, 0, 1, 0);
  private static final Candidates RESERVED = new Candidates(1, 0, 0, 0, 1);

  private final CurrentState present;
  private final WriteSet writes;
  private final Demand demand;
  private final Credit credit;

  /** The row's new allocations so far. */
  private final List<Allocation> made;

  Diagnosis(
      CurrentState present, WriteSet writes, Demand demand, Credit credit, List<Allocation> made) {
    this.present = present;
    this.writes = writes;
    this.demand = demand;
    this.credit = credit;
    this.made = made;
  }

  /** {@code failed} are the candidates that the demand {@code index} of {@code row} did not get. */
  Refusal explain(Key row, int index, List<Write> failed) {
    if (present.rules().omitsRefusalDetails()) {
      return refusalOf(failed.getFirst());
    }
    Candidates all = Candidates.NONE;
    for (Write candidate : failed) {
      all = all.plus(problemOf(candidate));
    }
    int first = 0;
    while (problemOf(failed.get(first)).mainProblem() != all.mainProblem()) {
      first++;
    }
    Refusal.OnPool refusal = refusalOf(failed.get(first));
    UnmetDemand.Lack lack = lack(refusal, poolOf(failed.get(first)));
    return refusal.withUnmet(new UnmetDemand(row, index, 0, all, taken(refusal), lack));
  }

  private boolean hasDetails() {
    return !present.rules().omitsCapacityDetails();
  }

  /** Null if the candidate is not a pool, or if the demand is for a name. */
  private @Nullable ResourcePool poolOf(Write candidate) {
    return demand.kind() == Demand.Kind.EXCLUSIVE ? null : PoolWrites.poolIn(candidate.state());
  }

  /** Counts one candidate. */
  private Candidates problemOf(Write candidate) {
    ResourcePool pool = poolOf(candidate);
    if (pool == null) {
      return demand.kind() == Demand.Kind.EXCLUSIVE ? FULL : MISSING;
    }
    if (pool.isClosed()) {
      return CLOSED;
    }
    if (hasDetails() && !pool.capacity().covers(wanted(candidate.key(), pool))) {
      return TOO_SMALL;
    }
    return pool.status().isReserved() ? RESERVED : FULL;
  }

  /** The dimensions that the pool would have to give from its free capacity. */
  private Amounts wanted(Key key, ResourcePool pool) {
    return demand.kind() == Demand.Kind.RESERVING
        ? demand.amounts()
        : credit.beyond(key, pool, demand.amounts(), made);
  }

  private Refusal.OnPool refusalOf(Write candidate) {
    Key key = candidate.key();
    Candidates problem = problemOf(candidate);
    ResourcePool pool = poolOf(candidate);
    if (problem.exhausted() == 0) {
      return new Refusal.OnPool(key, problem.mainProblem());
    }
    if (pool == null || (demand.kind() == Demand.Kind.RESERVING && problem.tooSmall() == 0)) {
      return new Refusal.OnPool(key, PoolProblem.EXHAUSTED, "", 1, 0);
    }
    ResourcePool judged = problem.tooSmall() > 0 ? ResourcePool.empty(pool.capacity()) : pool;
    Shortage shortage = Objects.requireNonNull(judged.shortageOf(wanted(key, pool)));
    String name = shortage.dimension();
    long free = pool.capacity().get(name) - pool.used(name);
    return new Refusal.OnPool(
        key, PoolProblem.EXHAUSTED, name, shortage.wanted() - free, Math.max(0, free));
  }

  private UnmetDemand.@Nullable Lack lack(Refusal.OnPool refusal, @Nullable ResourcePool pool) {
    if (!hasDetails() || pool == null || refusal.problem() != PoolProblem.EXHAUSTED) {
      return null;
    }
    String name = refusal.dimension();
    return new UnmetDemand.Lack(
        demand.amounts().get(name), pool.capacity().get(name), pool.status().isReserved());
  }

  /** By how much the transaction has raised the exhausted use so far. */
  private long taken(Refusal.OnPool refusal) {
    Write written = writes.written(refusal.key());
    if (written == null) {
      return 0;
    }
    VersionHeader before = present.header(refusal.key());
    long usedBefore = before == null ? 0 : useOf(before.state(), refusal.dimension());
    return Math.max(0, useOf(written.state(), refusal.dimension()) - usedBefore);
  }

  private static long useOf(KeyState state, String dimension) {
    return state instanceof KeyState.Pool(ResourcePool pool) ? pool.used(dimension) : 0;
  }
}
