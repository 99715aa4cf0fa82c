package dev.ordinal.engine.queue.plan;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** A cursor goes through the work of one share during a pass, by merging its lanes. */
final class ShareCursor {
  private final ShareQueue share;
  private final Search search;

  /** Holds the next work of each lane that has been entered, and of the next lane in each state. */
  private final PriorityQueue<Position> ahead =
      new PriorityQueue<>(Comparator.comparing(each -> each.turn.work(), QueueOrder.IN_SHARE));

  /** A search finds the next lane that is worth a turn. */
  interface Search {
    @Nullable Lane next(ShareQueue share, Lane.State state, @Nullable WaitingWork after);
  }

  /**
   * A position is work in its lane.
   *
   * @param foundIn the state in which the search found the lane; null: the work is not its first
   */
  private record Position(Turn turn, Lane lane, Lane.@Nullable State foundIn) {}

  ShareCursor(ShareQueue share, Search search) {
    this.share = share;
    this.search = search;
    for (Lane.State state : Lane.State.values()) {
      find(state, null);
    }
  }

  private void find(Lane.State state, @Nullable WaitingWork after) {
    Lane lane = search.next(share, state, after);
    if (lane != null) {
      ahead.add(new Position(new Turn(lane.first()), lane, state));
    }
  }

  ShareQueue queue() {
    return share;
  }

  boolean isDone() {
    return ahead.isEmpty();
  }

  Turn turn() {
    return ahead.element().turn;
  }

  Lane lane() {
    return ahead.element().lane;
  }

  /**
   * Goes to the next work.
   *
   * @param staysInLane false: the rest of the current lane is skipped
   */
  void advance(boolean staysInLane) {
    Position done = ahead.remove();
    WaitingWork next = staysInLane ? done.lane.after(done.turn.work()) : null;
    if (next != null) {
      ahead.add(new Position(new Turn(next), done.lane, null));
    }
    if (done.foundIn != null) {
      find(done.foundIn, done.turn.work());
    }
  }

  /** Records what the current turn has shown about its lane. */
  void mark(Lane.State state) {
    share.move(lane(), state);
  }
}
