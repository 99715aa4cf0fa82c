package dev.ordinal.services;

import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the services or daemons of one cluster that wait for capacity. For one thread. */
final class BlockedGroups {
  private final Dispatcher dispatcher;
  private final Map<String, WaitingWork> byGroup = new TreeMap<>();
  private QueueHead head = QueueHead.EMPTY;

  BlockedGroups(Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  Optional<Arrival> arrival(String group) {
    return Optional.ofNullable(byGroup.get(group)).map(WaitingWork::arrival);
  }

  void put(WaitingWork work) {
    if (!work.equals(byGroup.put(work.owner(), work))) {
      head = QueueHead.of(byGroup.values(), true);
    }
    dispatcher.publish(head);
  }

  void remove(String group) {
    if (byGroup.remove(group) != null) {
      head = QueueHead.of(byGroup.values(), true);
      dispatcher.publish(head);
    }
  }

  /** Each group reserves as a queue of its own, because its tasks do not end to make room. */
  void reserve(Turn turn, PreemptionRequest request) {
    QueueSpec queue = QueueSpec.of(turn.work().entitlement().scheduler(), request.owner());
    boolean _ = dispatcher.reserve(queue, List.of(turn), _ -> Optional.of(request));
  }
}
