package dev.ordinal.placer.queue;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.fit.Fit;
import dev.ordinal.placer.fit.Fitting;
import dev.ordinal.placer.fit.Gains;
import dev.ordinal.placer.fit.Machine;
import dev.ordinal.placer.fit.Pick;
import dev.ordinal.placer.fit.Pools;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans one round at a time. It tries the woken calls by priority and arrival, places those that
 * fit, and lets the others reserve or wait.
 */
public final class Planner {
  private static final long UPKEEP_MILLIS = 1_000;
  private static final long SWEEP_MILLIS = 60_000;

  /** A call that is due waits this many rounds for one whose plans all hold. */
  private static final int DOUBTS_MAX = 4;

  private final Pools pools;
  private final Calls calls;
  private final Lines lines;
  private final Reservations reservations;

  /** Changes whenever a call may have ceased to be able to fit. */
  private long shape;

  private long upkeepAt;
  private long sweptAt;
  private long poolBytesAfterSweep;

  /** Until then, capacity that was freed lately is kept for calls that return. */
  private long takeoverUntil = Long.MIN_VALUE;

  private boolean isTakingOver;

  /** {@code bytesMax}: of all its memory. */
  public Planner(Pools pools, SplittableRandom random, long bytesMax) {
    this.pools = pools;
    this.calls = new Calls(pools, new Leases(random), bytesMax);
    this.lines = calls.lines;
    this.reservations = calls.reservations;
  }

  public Calls calls() {
    return calls;
  }

  /**
   * Until {@code millis}, places nothing on pools that were relieved after {@code order}. The calls
   * of the last leader may be owed that capacity. Other capacity did not suffice for them.
   */
  public void takeOver(long order, long millis) {
    pools.withholdAfter(order);
    takeoverUntil = millis;
    isTakingOver = true;
  }

  public void observe(JournalRecord record) {
    pools.observe(record);
    calls.watches.observe(record);
  }

  /** Call it only when the last plan's outcomes have been reported, and its records observed. */
  public Plan plan() {
    calls.checkWatches();
    calls.wakeResting();
    calls.joinLines();
    pools.loadPage();
    lines.checkLoading();
    wake(pools.settle(calls.now()));
    keepUp(calls.now());
    Plan plan = new Plan();
    calls.finishEnding(plan);
    for (Call call; !plan.isFull() && !isSwollen() && (call = lines.next()) != null; ) {
      attempt(call, Objects.requireNonNull(call.line), plan);
    }
    calls.beginWaits();
    if (plan.isEmpty()) {
      expire(plan, true);
    }
    return plan;
  }

  private void wake(Gains gains) {
    shape += gains.hasNewShape() ? 1 : 0;
    lines.wake(gains);
    if (!reservations.calls().isEmpty()) {
      List<Call> holders =
          Stream.concat(gains.keys().stream(), gains.machines().stream().map(Machine::key))
              .flatMap(key -> Stream.ofNullable(reservations.holder(key)))
              .toList();
      holders.forEach(lines::wake);
      holders.stream().mapToInt(call -> call.priority).min().ifPresent(lines::wakeAbove);
    }
  }

  private void attempt(Call call, Line line, Plan plan) {
    if (plan.hasKeyOf(call)) {
      calls.postpone(call);
      return;
    }
    if (!line.gang().isPlain()
        && new Fitting(pools, line.gang()).bytesOfIndexes() > 2 * calls.budget.eighth()) {
      refuse(line);
      return;
    }
    Attempt attempt = new Attempt(pools, reservations, plan, call, line.gang());
    // A name that was freed lately leaves no trace, so none is given out during a takeover.
    boolean isHeldBack =
        isTakingOver && line.gang().kinds().stream().flatMap(Needs::asks).anyMatch(Ask::isName);
    switch (isHeldBack ? new Fit.LacksMachines(false) : attempt.fit()) {
      case Fit.Found found -> place(call, found, attempt.hasLifted(), plan);
      case Fit.Lack lack -> {
        if (calls.beginWait(call) && mayFit(line) && !reserve(call, attempt, plan)) {
          call.setbacks = 0;
          if (line.calls.getFirst() == call) {
            lines.park(line, lack);
          }
        }
      }
    }
  }

  private void place(Call call, Fit.Found found, boolean displaces, Plan plan) {
    for (int task = 0; task < found.seats().size(); task++) {
      for (Pick pick : found.picks(task)) {
        if (displaces) {
          displace(pick, call, plan, other -> other.priority < call.priority);
        }
        pools.plan(pick, false);
      }
    }
    calls.beginPlacing(call);
    plan.add(new Plan.Placing(call, call.request, found, call.claim));
  }

  private void displace(Pick pick, Call call, Plan plan, Predicate<Call> yielding) {
    Call holder = reservations.holder(pick.key());
    if (holder != null && holder != call && yielding.test(holder) && !plan.hasKeyOf(holder)) {
      reservations.release(holder, plan);
      calls.postpone(holder);
    }
  }

  /** Returns whether its reservation changes. It then joins another line. */
  private boolean reserve(Call call, Attempt attempt, Plan plan) {
    if (isTakingOver) {
      return false;
    }
    List<List<Pick>> picks = call.wantsToReserve() ? attempt.toReserve(calls.now()) : null;
    boolean changes;
    if (picks == null) {
      changes = call.claim != null;
      if (changes) {
        reservations.release(call, plan);
      }
    } else {
      picks.forEach(row -> row.forEach(pick -> displace(pick, call, plan, _ -> true)));
      changes = reservations.claim(call, picks, plan, calls.now());
    }
    if (changes) {
      calls.postpone(call);
    }
    return changes;
  }

  /** Ends all calls of {@code line} if they could not fit even on empty pools. */
  private boolean mayFit(Line line) {
    if (line.checkedShape == shape) {
      return true;
    }
    Fitting fitting = new Fitting(pools, line.gang());
    if (fitting.whyNever(line.calls.getFirst().request.tasks()) == null) {
      line.checkedShape = shape;
      return true;
    }
    for (Call call : List.copyOf(line.calls)) {
      if (calls.beginWait(call)) {
        String why = "never fits: " + fitting.whyNever(call.request.tasks());
        calls.end(call, Answer.of(call.id, Answer.Status.NEVER_FITS, why));
      }
    }
    return false;
  }

  /**
   * Answers the calls whose wait is over, after the outcomes of {@code plan}.
   *
   * @param hasHeld whether all of it has taken effect. Otherwise they may have lost to nothing
   */
  public void expire(Plan plan, boolean hasHeld) {
    if (isTakingOver || calls.byDeadline.isEmpty()) {
      return;
    }
    boolean isCertain = hasHeld && !plan.frees() && !lines.hasWork();
    List<Call> due =
        calls.byDeadline.stream().takeWhile(call -> call.deadline <= calls.now()).toList();
    for (Call call : due) {
      Line line = call.line;
      if (line != null
          && line.parking != null
          && (isCertain || ++call.doubts > DOUBTS_MAX)
          && mayFit(line)) {
        String why = "does not fit now: " + lack(call);
        calls.end(call, Answer.of(call.id, Answer.Status.FULL, why));
      }
    }
  }

  private String lack(Call call) {
    Line line = call.line;
    if (line == null || line.parking == null) {
      return "its turn";
    }
    String lack = new Fitting(pools, line.gang()).describe(line.parking.lack(), call.request.key());
    return call.isBlocked
        ? "%s; it reserves nothing while another row has its key under %s"
            .formatted(lack, call.request.waits().reservations())
        : lack;
  }

  private void keepUp(long now) {
    if (isTakingOver && now >= takeoverUntil) {
      isTakingOver = false;
      pools.withholdNothing();
      lines.wakeAll();
      reservations.calls().forEach(lines::wake);
    }
    if (now >= upkeepAt) {
      upkeepAt = now + UPKEEP_MILLIS;
      lines.all().stream()
          .filter(line -> line.parking != null && line.checkedShape != shape)
          .toList()
          .forEach(this::mayFit);
      reservations.calls().forEach(call -> checkStall(call, now));
      if (now - sweptAt >= SWEEP_MILLIS || calls.budget.isOver(6)) {
        sweep(now);
      }
      if (calls.budget.isOver(10)) {
        shed(lines.all(), now);
      }
    }
    if (!lines.loading().isEmpty() && calls.budget.isOver(8)) {
      shed(lines.loading(), now);
    }
    if (isSwollen()) {
      sweep(now);
    }
  }

  /** Each call may build an index of its own, so a sweep cannot always wait for its time. */
  private boolean isSwollen() {
    return pools.bytes() > poolBytesAfterSweep + calls.budget.eighth() && calls.budget.isOver(4);
  }

  private void checkStall(Call call, long now) {
    if (call.line != null
        && call.stall.isDue(now)
        && (call.line.gang().hasChoice()
            || !pools
                .fleet(call.client.prefixes())
                .turnedOverSince(call.stall.gainedAt())
                .isEmpty())) {
      call.stall.wantsMove = true;
      lines.wake(call);
    }
  }

  private void sweep(long now) {
    sweptAt = now;
    lines.markNeeded();
    pools.sweep();
    poolBytesAfterSweep = pools.bytes();
  }

  /**
   * Drops all that no call needs, and then the costliest of {@code victims}, until the rest fits.
   */
  private void shed(Collection<Line> victims, long now) {
    sweep(now);
    sweep(now);
    long excess = calls.budget.bytes() - 8 * calls.budget.eighth();
    if (excess <= 0) {
      return;
    }
    Map<Line, Long> costs = new LinkedHashMap<>();
    for (Line line : victims) {
      long callBytes = line.calls.stream().mapToLong(call -> call.bytes).sum();
      costs.put(line, callBytes + line.bytes() + new Fitting(pools, line.gang()).bytesOfIndexes());
    }
    for (Line line :
        costs.keySet().stream()
            .sorted(Comparator.comparingLong(each -> -costs.getOrDefault(each, 0L)))
            .toList()) {
      if (excess > 0) {
        excess -= costs.getOrDefault(line, 0L);
        refuse(line);
      }
    }
    sweep(now);
    sweep(now);
  }

  private void refuse(Line line) {
    List.copyOf(line.calls).forEach(call -> calls.end(call, calls.budget.refusal(call.id)));
  }

  /** The keep-alives of the reservations that are due. */
  public List<Command> renewals() {
    return reservations.renew(calls.now());
  }

  /** When it should plan again, unless a call or a record comes first. */
  public long nextPlanAt() {
    if (calls.hasWork() || pools.isLoading()) {
      return calls.now();
    }
    if (isTakingOver) {
      return Math.min(takeoverUntil, calls.nextWakeAt());
    }
    return Math.min(upkeepAt, calls.nextDueAt());
  }

  /** Up to {@code limit} of the waiting calls whose keys are in {@code keys}. */
  public Listing list(KeyRange keys, int limit) {
    List<Listing.Entry> entries = new ArrayList<>();
    long position = 0;
    long total = 0;
    for (Call call :
        calls.byDeadline.stream().filter(each -> each.answer == null).sorted(Call.ORDER).toList()) {
      position++;
      if (keys.contains(call.request.key()) && total++ < limit) {
        List<Key> reserved = call.claim == null ? List.of() : call.claim.keys();
        long now = calls.now();
        entries.add(
            new Listing.Entry(
                call,
                position,
                now - call.arrivedAt,
                Math.max(0, call.deadline - now),
                lack(call),
                reserved));
      }
    }
    return new Listing(entries, total);
  }

  public Figures figures() {
    long[] waiting = new long[2];
    long oldest = calls.now();
    for (Line line : lines.all()) {
      if (line.parking != null) {
        waiting[line.parking.lack() instanceof Fit.LacksShared ? 1 : 0] += line.calls.size();
        oldest = Math.min(oldest, line.calls.getFirst().arrivedAt);
      }
    }
    return new Figures(
        waiting[0],
        waiting[1],
        reservations.calls().size(),
        calls.now() - oldest,
        calls.budget.bytes(),
        calls.budget.usedRatio(),
        calls.budget.fullestShareRatio());
  }
}
