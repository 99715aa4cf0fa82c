package dev.ordinal.batch.protocol;

import dev.ordinal.batch.UnitLauncher;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.InstanceAllocations;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;

/** A decision is an item of a plan whose job is known, and has not changed. */
record Decision(Item item, UnitStatus status) {
  String id() {
    return item.getJob();
  }

  JobUnit unit() {
    return status.unit();
  }

  List<String> instances() {
    return item.getInstancesList();
  }

  Optional<String> successor() {
    return Optional.of(item.getSuccessor()).filter(id -> !id.isEmpty());
  }

  PreemptionRequest request() {
    return new UnitLauncher.Start(unit(), instances()).request();
  }

  /** Returns why it cannot succeed whatever is free, if so. */
  Optional<String> mistake(ClusterSnapshot snapshot, Fleet fleet) {
    boolean needsPlace =
        item.getAction() == Item.Action.SUSPEND || item.getAction() == Item.Action.MOVE;
    if (needsPlace != status.isPlaced()) {
      return Optional.of("A job that is %s cannot %s.".formatted(status.phase(), item.getAction()));
    } else if (instances().isEmpty()) {
      return Optional.empty();
    } else if (instances().size() != unit().tasks()) {
      return Optional.of(
          "It has %s, and the item names %s. Name one for each task."
              .formatted(
                  Phrases.count(unit().tasks(), "task"),
                  Phrases.count(instances().size(), "instance")));
    } else if (instances().equals(status.instances())) {
      return Optional.of("It is there already.");
    }
    return instances().stream()
        .filter(id -> fleet.instance(id).isEmpty())
        .findFirst()
        .map("There is no instance '%s'."::formatted)
        .or(() -> unsuitability(snapshot, fleet));
  }

  private Optional<String> unsuitability(ClusterSnapshot snapshot, Fleet fleet) {
    Gang gang = unit().shape().gang();
    if (gang.fitsOn(instances(), fleet)) {
      return Optional.empty();
    }
    List<Instance> emptied =
        instances().stream()
            .distinct()
            .flatMap(id -> snapshot.instance(id).stream())
            .map(InstanceAllocations::empty)
            .toList();
    return gang.fitsOn(instances(), Fleet.of(emptied))
        ? Optional.empty()
        : Optional.of(
            "These instances cannot run it, even when they are empty. "
                + WaitWords.line(WaitReason.NoPlace.of(emptied, gang)));
  }
}
