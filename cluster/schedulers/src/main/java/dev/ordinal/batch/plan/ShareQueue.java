package dev.ordinal.batch.plan;

import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** The waiting jobs of one share, in lanes. */
final class ShareQueue {
  private final Map<Lane.Key, Lane> lanes = new HashMap<>();
  private final LaneTree ready = new LaneTree();
  private final LaneTree blocked = new LaneTree();
  private final LaneTree hopeless = new LaneTree();

  boolean isEmpty() {
    return lanes.isEmpty();
  }

  LaneTree lanes(Lane.State state) {
    return switch (state) {
      case READY -> ready;
      case BLOCKED -> blocked;
      case HOPELESS -> hopeless;
    };
  }

  void add(Lane.Key key, Candidate job) {
    change(lanes.computeIfAbsent(key, Lane::new), job, jobs -> jobs.add(job));
  }

  void remove(Lane.Key key, Candidate job) {
    change(Objects.requireNonNull(lanes.get(key)), job, jobs -> jobs.remove(job));
  }

  private void change(Lane lane, Candidate job, Consumer<Set<Candidate>> change) {
    boolean wasEmpty = lane.jobs().isEmpty();
    boolean isAtHead = wasEmpty || Candidate.BY_AGE.compare(job, lane.head()) <= 0;
    if (isAtHead && !wasEmpty) {
      lanes(lane.state()).remove(lane);
    }
    change.accept(lane.jobs());
    if (lane.jobs().isEmpty()) {
      lanes.remove(lane.key());
    } else if (isAtHead) {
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
    return blocked.nextFitting(null, one) != null || hopeless.nextFitting(null, one) != null;
  }

  /** Gives those hopeless lanes another chance of which a task fits on a changed instance. */
  void reconsider(Collection<Instance> vacant) {
    for (Lane lane = hopeless.nextFitting(null, vacant);
        lane != null;
        lane = hopeless.nextFitting(lane.head(), vacant)) {
      move(lane, Lane.State.BLOCKED);
    }
  }
}
