package dev.ordinal.server.backlog;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A leader's proposals from their arrival until they are applied. Each is passed to the {@link
 * Output} exactly once. Not thread-safe. All times are readings of one monotonic clock.
 */
public final class Backlog {
  /** While proposals wait, {@link #sweep} must be called this often. */
  public static final Duration SWEEP = Duration.ofMillis(20);

  /** A client leaves a replica that has been silent for 3 s, and its outcomes are then unknown. */
  private static final long NO_TURN_NANOS = Duration.ofSeconds(2).toNanos();

  /** An outcome is planned this long before its deadline, to allow for pauses and the way back. */
  private static final long RESERVE_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * Light proposals that go out of turn may take this part of the time, averaged over the burst.
   */
  private static final int OUT_OF_TURN_DIVISOR = 8;

  private static final long OUT_OF_TURN_BURST_NANOS = Duration.ofMillis(200).toNanos();

  /** The limit of one slot. */
  private static final Quota GROUP = Settings.DEFAULT.batch();

  private final Quota bounds;
  private final Output output;
  private final CostModel costs;
  private final Window window;
  private final FairQueue queue;
  private final FollowerPace pace = new FollowerPace();

  /** The light proposals that have gone out of turn have used up their part until then. */
  private long outOfTurnUntilNanos;

  /** Receives the decisions, in their order. It must not call the backlog. */
  public interface Output {
    /** Hands proposals to consensus, for one slot. Report their fate to the backlog. */
    void propose(List<Event.Proposed> together);

    void refuse(Event.Proposed proposal, Dropped why);
  }

  /**
   * The applied slots of the leader and of the other voters.
   *
   * @param quorum the size of a deciding quorum, with the leader
   */
  public record Progress(long own, List<Long> followers, int quorum) {}

  /** {@code bounds} limits the waiting proposals. */
  public Backlog(Quota bounds, Output output, long nowNanos) {
    this.bounds = bounds;
    this.output = output;
    this.outOfTurnUntilNanos = nowNanos;
    this.costs = new CostModel(nowNanos);
    this.window = new Window(costs);
    this.queue = new FairQueue(costs, window::laneOf);
  }

  public int waitingCommands() {
    return queue.commands();
  }

  /** The estimated time to work off the waiting proposals. */
  public long waitingNanos() {
    return costs.scaled(queue.nominalNanos());
  }

  public void offer(Request request, long nowNanos) {
    queue.add(request, nowNanos);
    advance(nowNanos);
    for (Entry excess = queue.removeExcess(bounds);
        excess != null;
        excess = queue.removeExcess(bounds)) {
      output.refuse(excess.request.proposed(), Dropped.QUEUE_FULL);
    }
  }

  /** A slot with these proposals was decided. */
  public void decided(List<Long> tickets, long nowNanos) {
    boolean isTimed = false;
    for (long ticket : tickets) {
      Entry entry = window.decided(ticket);
      if (entry != null && entry.timesLatency && !isTimed) {
        isTimed = true;
        costs.timed(nowNanos - entry.proposedNanos, entry.isBare, nowNanos);
      }
    }
    advance(nowNanos);
  }

  /** A slot with these proposals was applied. */
  public void applied(List<Long> tickets, ApplyTime time, long nowNanos) {
    List<Entry> entries = new ArrayList<>(tickets.size());
    for (long ticket : tickets) {
      Entry entry = window.remove(ticket);
      if (entry != null) {
        entries.add(entry);
      }
    }
    costs.applied(entries, time, nowNanos, (entry, nanos) -> queue.settle(entry, nanos, nowNanos));
    advance(nowNanos);
  }

  /** Consensus has answered {@code ticket} without a slot. */
  public void failed(long ticket, long nowNanos) {
    Entry entry = window.remove(ticket);
    if (entry != null) {
      queue.settle(entry, 0, nowNanos);
      advance(nowNanos);
    }
  }

  /** Refuses what cannot wait any longer, and follows the progress of the followers. */
  public void sweep(Progress progress, long nowNanos) {
    pace.update(progress, !window.hasBulk(), nowNanos);
    for (Flow flow : queue.waitingFlows()) {
      boolean hasNoTurn = flow.flying == 0 && nowNanos - flow.progressNanos >= NO_TURN_NANOS;
      while (!flow.waiting.isEmpty() && !isStillWanted(flow.waiting.getFirst(), nowNanos)) {
        drop(flow);
      }
      while (hasNoTurn && !flow.waiting.isEmpty()) {
        output.refuse(queue.removeFirst(flow).request.proposed(), Dropped.NO_TURN);
      }
    }
    advance(nowNanos);
  }

  /** Removes all waiting proposals, because this replica no longer leads. */
  public List<Event.Proposed> drain() {
    List<Event.Proposed> all = new ArrayList<>();
    for (Flow flow : queue.waitingFlows()) {
      while (!flow.waiting.isEmpty()) {
        all.add(queue.removeFirst(flow).request.proposed());
      }
    }
    return all;
  }

  /** Proposes all that the windows take, the lighter lanes first. */
  private void advance(long nowNanos) {
    boolean goesOn = true;
    while (goesOn && queue.commands() > 0) {
      goesOn =
          proposeOne(Lane.URGENT, nowNanos)
              || proposeLight(nowNanos)
              || (!pace.waits() && (proposeLong(nowNanos) || proposeOrdinary(nowNanos)));
    }
  }

  /**
   * Enough light senders are a bulk load too, so they go out of turn only for a part of the time.
   */
  private boolean proposeLight(long nowNanos) {
    Entry first = queue.first(Lane.LIGHT);
    if (first == null || !window.isOpen(Lane.LIGHT)) {
      return false;
    }
    if (pace.waits() || queue.hasEarlier(Lane.ORDINARY, first)) {
      if (outOfTurnUntilNanos - nowNanos > OUT_OF_TURN_BURST_NANOS) {
        return false;
      }
      long from = outOfTurnUntilNanos - nowNanos > 0 ? outOfTurnUntilNanos : nowNanos;
      outOfTurnUntilNanos = from + OUT_OF_TURN_DIVISOR * costs.estimate(first.work());
    }
    return proposeOne(Lane.LIGHT, nowNanos);
  }

  private boolean proposeOrdinary(long nowNanos) {
    Entry first = queue.first(Lane.ORDINARY);
    return first != null
        && !queue.hasEarlier(Lane.LIGHT, first)
        && proposeOne(Lane.ORDINARY, nowNanos);
  }

  /** Returns whether the queue has changed. */
  private boolean proposeOne(Lane lane, long nowNanos) {
    Entry first = queue.first(lane);
    if (first == null || !window.isOpen(lane)) {
      return false;
    }
    if (isStillWanted(first, nowNanos)) {
      output.propose(List.of(take(first, nowNanos)));
    } else {
      drop(first.flow);
    }
    return true;
  }

  /**
   * Proposes as many long entries as are expected to fill a window. If they take far longer, they
   * are still one slot, which the state machine cuts short after its first large transaction.
   */
  private boolean proposeLong(long nowNanos) {
    if (nextLong() == null || !window.isOpen(Lane.LONG)) {
      return false;
    }
    List<Event.Proposed> group = new ArrayList<>();
    Work sum = Work.NONE;
    long nanos = 0;
    for (Entry next = nextLong(); next != null; next = nextLong()) {
      Work more = sum.and(next.work());
      long moreNanos = nanos + costs.estimate(next.work());
      boolean fits = moreNanos <= costs.windowNanos() && GROUP.admit(more.commands(), more.bytes());
      if (!isStillWanted(next, nowNanos)) {
        drop(next.flow);
      } else if (fits || group.isEmpty()) {
        group.add(take(next, nowNanos));
        sum = more;
        nanos = moreNanos;
      } else {
        break;
      }
    }
    if (!group.isEmpty()) {
      output.propose(group);
    }
    return true;
  }

  /** The first long entry, unless an ordinary one has had less of its share. */
  private @Nullable Entry nextLong() {
    Entry next = queue.first(Lane.LONG);
    return next != null && queue.hasEarlier(Lane.ORDINARY, next) ? null : next;
  }

  private Event.Proposed take(Entry first, long nowNanos) {
    window.add(queue.take(first.flow), nowNanos);
    return first.request.proposed();
  }

  /** An entry that need not wait is proposed however short its timeout is. */
  private boolean isStillWanted(Entry entry, long nowNanos) {
    if (entry.arrivedNanos == nowNanos) {
      return true;
    }
    Waiter waiter = entry.request.waiter();
    Work work = entry.work();
    // The large deletions of other senders say nothing about this one's.
    long own = costs.scaled(work.nanos()) + (work.isOpenEnded() ? entry.flow.openEndedNanos : 0);
    long needed = window.longNanosLeft(nowNanos) + costs.windowNanos() + own;
    long half = (waiter.deadlineNanos() - entry.arrivedNanos) / 2;
    // An open-ended proposal may take far longer than its predecessors.
    long wanted = work.isOpenEnded() ? half : Math.min(needed + RESERVE_NANOS, half);
    long margin = Math.max(needed, wanted);
    return waiter.deadlineNanos() - nowNanos > margin && !waiter.isGone().getAsBoolean();
  }

  private void drop(Flow flow) {
    Request request = queue.removeFirst(flow).request;
    boolean isGone = request.waiter().isGone().getAsBoolean();
    output.refuse(request.proposed(), isGone ? Dropped.ABANDONED : Dropped.TOO_LATE);
  }
}
