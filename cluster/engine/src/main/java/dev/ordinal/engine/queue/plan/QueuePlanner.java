package dev.ordinal.engine.queue.plan;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which work of a {@link Backlog} starts now, in the {@link QueueOrder}. A gang starts all
 * of its tasks or none. For other work, the order is decided anew for each task.
 *
 * <p>An object makes one pass. It skips the lanes of which the backlog knows that they do not fit.
 */
public final class QueuePlanner {
  /** The first work of this many blocked lanes may reserve or preempt in one pass. */
  private static final int REQUESTS_MAX = 100;

  /** Each share may add this many requests: at its ceiling, or to take back its guarantee. */
  private static final int SHARE_REQUESTS_MAX = 10;

  private final QueueSpec queue;
  private final Backlog backlog;
  private final ClusterView view;
  private final Set<String> holders;
  private final QueuePlacement placement;
  private final Set<Turn> turns = new LinkedHashSet<>();
  private final Set<Lane> requesting = new HashSet<>();
  private final Multiset<ShareQueue> quotaRequests = HashMultiset.create();
  private final Multiset<ShareQueue> roomRequests = HashMultiset.create();

  /** Holds the shares whose work waits with a reservation, and whose later work could pass none. */
  private final Set<ShareQueue> haveReserved = new HashSet<>();

  /**
   * Holds the first work of each share that is due to reserve, and whose later work could pass
   * none.
   */
  private final Map<ShareQueue, WaitingWork> dueToReserve = new LinkedHashMap<>();

  private boolean expectsReservations;

  /** Without backfill, holds the first owner of each share that cannot start. */
  private final Map<String, String> firstOfShare = new HashMap<>();

  /** The first of those owners that lacks capacity. Work at its ceiling blocks no other share. */
  private @Nullable String blocker;

  /**
   * Begins a pass.
   *
   * @param chance draws among equally good instances
   */
  public QueuePlanner(QueueSpec queue, Backlog backlog, ClusterView view, RandomGenerator chance) {
    this.queue = queue;
    this.backlog = backlog;
    this.view = view;
    this.holders = queue.holders(view.reservations());
    this.placement =
        new QueuePlacement(view, backlog.begin(view.instances(), holders), backlog.sizes(), chance);
  }

  /**
   * This is the result of a pass.
   *
   * @param turns in the order of the queue
   * @param isCutShort whether more work may fit
   */
  public record Pass(List<Turn> turns, boolean isCutShort) {}

  /**
   * Assumes that the work which is {@link #dueToReserve} will, so the work behind it need not ask.
   */
  public void expectReservations() {
    expectsReservations = true;
  }

  /** Returns the work whose reservations will make the later requests of its shares useless. */
  public List<WaitingWork> dueToReserve() {
    return List.copyOf(dueToReserve.values());
  }

  /** Plans until no work fits, or about {@code tasksMax} tasks have a place. */
  public Pass plan(int tasksMax) {
    PriorityQueue<ShareCursor> shares = cursors(this::nextPromising);
    while (!shares.isEmpty() && placement.tasks() < tasksMax) {
      if (isBehindBlocker(shares.element().turn().work())) {
        shares.remove();
      } else {
        step(shares, false);
      }
    }
    return end(shares.isEmpty() && blocker == null);
  }

  /** Decides the same, but gives all work a turn, and so a reason. */
  public Pass forecast() {
    PriorityQueue<ShareCursor> shares =
        cursors((share, state, after) -> share.lanes(state).next(after));
    while (!shares.isEmpty()) {
      step(shares, true);
    }
    return end(blocker == null);
  }

  private Pass end(boolean isComplete) {
    backlog.end(placement.fleet(), placement.usedInstances(), isComplete);
    return new Pass(List.copyOf(turns), !isComplete && blocker == null);
  }

  private PriorityQueue<ShareCursor> cursors(ShareCursor.Search search) {
    PriorityQueue<ShareCursor> cursors =
        new PriorityQueue<>(
            Comparator.comparing(
                each -> each.turn().work(), new QueueOrder(view, placement::ofShare)));
    backlog.shares().stream()
        .map(share -> new ShareCursor(share, search))
        .filter(cursor -> !cursor.isDone())
        .forEach(cursors::add);
    return cursors;
  }

  private @Nullable Lane nextPromising(
      ShareQueue share, Lane.State state, @Nullable WaitingWork after) {
    boolean needsTurn =
        switch (state) {
          case READY -> true;
          case BLOCKED -> !queue.backfill() || takesRequests(share);
          case INFEASIBLE -> !queue.backfill();
        };
    LaneTree lanes = share.lanes(state);
    return needsTurn
        ? lanes.next(after)
        : lanes.nextFitting(after, placement.changedInstances(), placement.lent());
  }

  private boolean takesRequests(ShareQueue share) {
    boolean areFew = requesting.size() < REQUESTS_MAX;
    return queue.scope(view) == PreemptionOptions.Scope.NONE
        ? areFew
            && !haveReserved.contains(share)
            && !(expectsReservations && dueToReserve.containsKey(share))
        : areFew || roomRequests.count(share) < SHARE_REQUESTS_MAX;
  }

  private void step(PriorityQueue<ShareCursor> shares, boolean visitsAll) {
    ShareCursor share = shares.remove();
    Turn turn = share.turn();
    turns.add(turn);
    takeTurn(turn, share);
    if (turn.isBlocked() && !queue.backfill()) {
      firstOfShare.putIfAbsent(turn.work().share(), turn.work().owner());
    }
    if (turn.isDone()) {
      share.advance(visitsAll || !turn.isBlocked());
    }
    if (!share.isDone()) {
      shares.add(share);
    }
  }

  /** Work within its share's guarantee waits behind no work of another share. */
  private boolean isBehindBlocker(WaitingWork work) {
    return blocker != null
        && (firstOfShare.containsKey(work.share())
            || !view.isGuaranteed(work.shape(), placement.ofShare(work.share())));
  }

  private void takeTurn(Turn turn, ShareCursor share) {
    WaitingWork work = turn.work();
    String first = isBehindBlocker(work) ? blocker : firstOfShare.get(work.share());
    if (first != null) {
      turn.block(() -> WaitReason.Behind.owner(first));
      share.mark(Lane.State.READY);
      return;
    }

    Backlog.Entry entry = backlog.entry(work);
    Optional<WaitReason> refusal = view.refusal(work, placement.ofShare(work.share()));
    if (entry.stopping() > 0) {
      turn.block(() -> new WaitReason.Stopping(entry.stopping()));
    } else if (refusal.isPresent()) {
      turn.block(refusal::orElseThrow);
      share.mark(Lane.State.READY); // It may start although no instance has changed.
      if (holders.contains(work.owner())
          || quotaRequests.add(share.queue(), 1) < SHARE_REQUESTS_MAX) {
        turn.lacks(Turn.Shortage.QUOTA);
      }
    } else if (!placement.place(turn, entry, share.lane().state() == Lane.State.READY)) {
      lacksRoom(turn, share);
    }
    if (turn.isBlocked() && refusal.isEmpty() && blocker == null && !queue.backfill()) {
      blocker = work.owner();
    }
  }

  private void lacksRoom(Turn turn, ShareCursor share) {
    if (turn.shortage() == Turn.Shortage.RIVAL) {
      share.mark(Lane.State.READY); // The rival may leave although no instance has changed.
      requesting.add(share.lane()); // Its later work must not ask before this.
      return;
    } else if (share.lane().state() == Lane.State.INFEASIBLE) {
      return;
    }

    WaitingWork work = turn.work();
    share.mark(Lane.State.BLOCKED);
    if (holders.contains(work.owner())) {
      turn.lacks(Turn.Shortage.ROOM);
      if (passesNone(work)) {
        haveReserved.add(share.queue());
      }
    } else if (takesRequests(share.queue()) && view.neverFits(work.shape()).isPresent()) {
      share.mark(Lane.State.INFEASIBLE);
    } else if (takesRequests(share.queue()) && requesting.add(share.lane())) {
      roomRequests.add(share.queue());
      turn.lacks(Turn.Shortage.ROOM);
      if (queue.scope(view) == PreemptionOptions.Scope.NONE
          && view.isOverdue(work)
          && passesNone(work)) {
        dueToReserve.putIfAbsent(share.queue(), work);
      }
    }
  }

  private boolean passesNone(WaitingWork work) {
    return view.reservations().waitingBelow(work.entitlement()).findAny().isEmpty();
  }
}
