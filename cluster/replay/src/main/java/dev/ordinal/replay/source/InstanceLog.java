package dev.ordinal.replay.source;

import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Follows when instances joined, took tasks and left. */
final class InstanceLog {
  private final SortedMap<String, Life> lives = new TreeMap<>();
  private final Set<String> connected = new HashSet<>();

  private static final class Life {
    private final long joined;
    private final List<Period> closed = new ArrayList<>();
    private ContainerInstance latest;
    private Resources largest = new Resources(0, 0, 0);
    private long left = Trace.NEVER;

    Life(ContainerInstance instance, long joined) {
      this.latest = instance;
      this.joined = joined;
    }

    void update(ContainerInstance instance, long now) {
      latest = instance;
      left = instance.isRegistered() ? left : Math.min(left, now);
      largest =
          new Resources(
              Math.max(largest.cpu(), instance.registered(Resource.CPU)),
              Math.max(largest.memory(), instance.registered(Resource.MEMORY)),
              Math.max(largest.gpuMilli(), (long) instance.gpuIds().size() * Gpu.WHOLE));
    }

    void review(boolean isConnected, long now) {
      boolean isClosed = !isConnected || latest.status() != ContainerInstance.Status.ACTIVE;
      boolean wasClosed = !closed.isEmpty() && closed.getLast().until() == Trace.NEVER;
      if (isClosed && !wasClosed) {
        closed.add(new Period(now, Trace.NEVER));
      } else if (wasClosed && !isClosed) {
        closed.add(new Period(closed.removeLast().from(), now));
      }
    }
  }

  void instance(String id, ContainerInstance instance, long now) {
    if (instance.isRegistered() || lives.containsKey(id)) {
      Life life = lives.computeIfAbsent(id, _ -> new Life(instance, now));
      life.update(instance, now);
      life.review(connected.contains(id), now);
    }
  }

  void agent(String id, boolean isConnected, long now) {
    if (isConnected) {
      connected.add(id);
    } else {
      connected.remove(id);
    }
    Optional.ofNullable(lives.get(id)).ifPresent(life -> life.review(isConnected, now));
  }

  /** Each has its largest size and its last attributes. */
  List<TraceInstance> all() {
    List<TraceInstance> all = new ArrayList<>();
    lives.forEach((id, life) ->
        all.add(
            new TraceInstance(
                id,
                life.largest,
                life.latest.attributes(),
                new Period(life.joined, life.left),
                life.closed)));
    return all;
  }
}
