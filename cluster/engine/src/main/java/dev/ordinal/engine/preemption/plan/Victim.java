package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.share.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A victim is a task, a gang or a reservation. Its allocations leave together. */
record Victim(String id, List<Allocation> members, Resources amount, Cost cost) {

  static final Comparator<Victim> CHEAPEST_FIRST =
      Comparator.comparing(Victim::cost).thenComparing(Victim::first, Allocation.VICTIM_ORDER);

  Allocation first() {
    return members.getFirst();
  }

  String share() {
    return first().entitlement().share();
  }

  boolean hasGpus() {
    return amount.gpuMilli() > 0;
  }

  Stream<Allocation> on(String instance) {
    return members.stream().filter(each -> each.slot().instance().equals(instance));
  }

  Stream<String> instances() {
    return members.stream().map(each -> each.slot().instance());
  }
}
