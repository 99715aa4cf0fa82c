package dev.ordinal.engine.queue.plan;

import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The waiting work of one share, in lanes. */
final class ShareQueue {
  private final Map<Lane.Key, Lane> lanes = new HashMap<>();
  private final LaneTree ready = new LaneTree();
  private final LaneTree blocked = new LaneTree();
  private final LaneTree infeasible = new LaneTree();

  boolean isEmpty() {
    return lanes.isEmpty();
  }

  LaneTree lanes(Lane.State state) {
    return switch (state) {
      case READY -> ready;
      case BLOCKED -> blocked;
      case INFEASIBLE -> infeasible;
    };
  }

  Lane add(Lane.Key key, WaitingWork work) {
    Lane joined = lanes.computeIfAbsent(key, Lane::new);
    change(joined, work, lane -> lane.add(work));
    return joined;
  }

  void remove(Lane.Key key, WaitingWork work) {
    change(Objects.requireNonNull(lanes.get(key)), work, lane -> lane.remove(work));
  }

  private void change(Lane lane, WaitingWork work, Consumer<Lane> change) {
    boolean wasEmpty = lane.isEmpty();
    boolean isFirst = wasEmpty || QueueOrder.IN_SHARE.compare(work, lane.first()) <= 0;
    if (isFirst && !wasEmpty) {
      lanes(lane.state()).remove(lane);
    }
    change.accept(lane);
    if (lane.isEmpty()) {
      lanes.remove(lane.key());
    } else if (isFirst) {
      lanes(lane.state()).add(lane);
    }
  }

  void move(Lane lane, Lane.State to) {
    if (lane.state() != to && lane.key().only() == null) {
      lanes(lane.state()).remove(lane);
      lane.become(to);
      lanes(to).add(lane);
    }
  }

  /** Whether a task of a lane that is not ready fits on this instance. */
  boolean canUse(Instance instance) {
    List<Instance> one = List.of(instance);
    return blocked.nextFitting(null, one) != null || infeasible.nextFitting(null, one) != null;
  }

  /** Gives those infeasible lanes another chance of which a task fits on a changed instance. */
  void reconsider(Collection<Instance> vacant) {
    for (Lane lane = infeasible.nextFitting(null, vacant);
        lane != null;
        lane = infeasible.nextFitting(lane.first(), vacant)) {
      move(lane, Lane.State.BLOCKED);
    }
  }
}
