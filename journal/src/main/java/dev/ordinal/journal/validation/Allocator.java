package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the pools for the demands of one row: first fit, without backtracking. An ordinary demand
 * takes only free capacity, or the row's {@link Credit}. A method returns null unless it refuses.
 */
final class Allocator {
  /** What a candidate must offer. A demand goes through its candidates once for each pass. */
  private enum Pass {
    FIT,
    CREDIT,
    FIT_OR_CREDIT,
    FORCE,
    RESERVE_IF_FREE,
    RESERVE,
    NAME
  }

  private static final List<Pass> ORDINARY = List.of(Pass.FIT, Pass.CREDIT);
  private static final List<Pass> FORCED = List.of(Pass.FIT, Pass.CREDIT, Pass.FORCE);
  private static final List<Pass> RESERVING = List.of(Pass.RESERVE_IF_FREE, Pass.RESERVE);
  private static final List<Pass> EXCLUSIVE = List.of(Pass.NAME);
  private static final List<Pass> ORDINARY_IN_ONE_PASS = List.of(Pass.FIT_OR_CREDIT);
  private static final List<Pass> FORCED_IN_ONE_PASS = List.of(Pass.FIT_OR_CREDIT, Pass.FORCE);

  private final CurrentState present;
  private final WriteSet writes;
  private final PoolWrites pools;
  private final Credit credit;
  private final Request request;
  private final Allocation[] made;

  /** How much of {@link #made} is filled. */
  private int madeCount;

  /** What {@code row} wants in addition to the allocations that it has {@code kept}. */
  record Request(Key row, List<Demand> demands, List<Allocation> kept) {}

  Allocator(
      CurrentState present, WriteSet writes, PoolWrites pools, Credit credit, Request request) {
    this.present = present;
    this.writes = writes;
    this.pools = pools;
    this.credit = credit;
    this.request = request;
    this.made = new Allocation[Demand.allocationsOf(request.demands())];
  }

  Key row() {
    return request.row();
  }

  /** How many allocations the row will have. */
  int count() {
    return made.length + request.kept().size();
  }

  /** Meets all demands. Call it once. */
  @Nullable Refusal meet() {
    Refusal refusal = null;
    for (int i = 0; refusal == null && i < request.demands().size(); i++) {
      refusal = meet(i);
    }
    return refusal;
  }

  /** What the row holds now: the new allocations so far, and then the kept ones. */
  List<Allocation> allocations() {
    return madeCount == made.length && request.kept().isEmpty()
        ? List.of(made)
        : Stream.concat(made(0).stream(), request.kept().stream()).toList();
  }

  private List<Allocation> made(int from) {
    return Arrays.asList(made).subList(from, madeCount);
  }

  Placement placement() {
    Key[] chosen = new Key[madeCount];
    for (int i = 0; i < chosen.length; i++) {
      chosen[i] = made[i].pool();
    }
    return new Placement(row(), List.of(chosen));
  }

  private @Nullable Refusal meet(int index) {
    Demand demand = request.demands().get(index);
    int from = madeCount;
    int until = from + demand.distinct();
    List<Pass> passes = passesOf(demand.kind());
    // A candidate is looked up once, because it stays as it is unless it is chosen.
    Write[] found = new Write[demand.pools().size()];
    Refusal refusal = null;
    for (int pass = 0; refusal == null && madeCount < until && pass < passes.size(); pass++) {
      for (int i = 0; refusal == null && madeCount < until && i < found.length; i++) {
        if (pass == 0) {
          found[i] = writes.find(demand.pools().get(i));
        }
        if (!isChosen(found[i].key(), from)) {
          refusal = tryCandidate(found[i], demand.amounts(), passes.get(pass));
        }
      }
    }
    return refusal != null || madeCount == until ? refusal : explain(index, found, from);
  }

  private Refusal explain(int index, Write[] candidates, int from) {
    List<Write> failed = new ArrayList<>(candidates.length);
    for (Write candidate : candidates) {
      if (!isChosen(candidate.key(), from)) {
        failed.add(candidate);
      }
    }
    Demand demand = request.demands().get(index);
    return new Diagnosis(present, writes, demand, credit, made(0)).explain(row(), index, failed);
  }

  private List<Pass> passesOf(Demand.Kind kind) {
    boolean prefersFit = !present.rules().takesFirstAdmittingPool();
    return switch (kind) {
      case ORDINARY -> prefersFit ? ORDINARY : ORDINARY_IN_ONE_PASS;
      case FORCED -> prefersFit ? FORCED : FORCED_IN_ONE_PASS;
      case RESERVING -> RESERVING;
      case EXCLUSIVE -> EXCLUSIVE;
    };
  }

  private boolean isChosen(Key key, int from) {
    for (int i = from; i < madeCount; i++) {
      if (made[i].pool().equals(key)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds an allocation to {@link #made} if this pass accepts the candidate. A candidate that is
   * merely skipped gives no refusal, because the next one may be accepted.
   */
  private @Nullable Refusal tryCandidate(Write last, Amounts amounts, Pass pass) {
    Key key = last.key();
    ResourcePool pool = PoolWrites.poolIn(last.state());
    if (pool == null) {
      // The row's own key may not have been written yet.
      if (pass == Pass.NAME && !key.equals(row()) && pools.tryName(last)) {
        made[madeCount++] = new Allocation(key, amounts, Allocation.Kind.NAME);
      }
      return null;
    }
    return switch (pass) {
      case FIT -> {
        boolean _ = tryFit(last, pool, amounts);
        yield null;
      }
      case CREDIT -> tryCredit(last, pool, amounts);
      case FIT_OR_CREDIT -> tryFit(last, pool, amounts) ? null : tryCredit(last, pool, amounts);
      case FORCE -> force(last, pool, amounts);
      case RESERVE_IF_FREE ->
          pool.shortageOf(amounts) == null ? tryReserve(last, pool, amounts) : null;
      case RESERVE -> tryReserve(last, pool, amounts);
      case NAME -> null;
    };
  }

  private boolean tryFit(Write last, ResourcePool pool, Amounts amounts) {
    boolean fits = !pool.isClosed() && pools.tryAllocate(last, pool, amounts);
    if (fits) {
      made[madeCount++] = new Allocation(last.key(), amounts);
    }
    return fits;
  }

  private @Nullable Refusal tryCredit(Write last, ResourcePool pool, Amounts amounts) {
    return credit.admits(last.key(), pool, amounts, made(0)) ? force(last, pool, amounts) : null;
  }

  private @Nullable Refusal force(Write last, ResourcePool pool, Amounts amounts) {
    made[madeCount++] = new Allocation(last.key(), amounts);
    return pools.force(last, pool, amounts);
  }

  private @Nullable Refusal tryReserve(Write last, ResourcePool pool, Amounts amounts) {
    if (!pools.mayReserve(last.key(), pool, amounts)) {
      return null;
    }
    made[madeCount++] = new Allocation(last.key(), amounts, Allocation.Kind.RESERVATION);
    return pools.reserve(last, pool, amounts);
  }
}
