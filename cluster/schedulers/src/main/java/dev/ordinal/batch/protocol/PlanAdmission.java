package dev.ordinal.batch.protocol;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.SuccessorPlanner;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.Refusal;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses the items of a plan that cannot commit whatever is free. */
final class PlanAdmission {
  private final StateFeed feed;
  private final PlanLimits limits;
  private final Refusals refusals;
  private final ClusterSnapshot snapshot;

  PlanAdmission(StateFeed feed, PlanLimits limits, Moment now, Refusals refusals) {
    this.feed = feed;
    this.limits = limits;
    this.refusals = refusals;
    this.snapshot = Preemption.snapshot(feed.seen(), feed.cluster(), now);
  }

  /** Returns the other items by their action, in the order of the plan. */
  ListMultimap<Item.Action, Decision> admit(Plan plan) {
    ListMultimap<Item.Action, Decision> admitted = ArrayListMultimap.create();
    for (int index = 0; index < plan.getItemsCount(); index++) {
      Item item = plan.getItems(index);
      UnitStatus status = feed.units().unit(item.getJob()).orElse(null);
      if (index >= PlanLimits.ITEMS_MAX) {
        refusals.add(
            item.getJob(),
            Refusal.Cause.LIMIT,
            "A plan has at most %d items. Repeat this one in the next."
                .formatted(PlanLimits.ITEMS_MAX));
      } else if (status == null) {
        refusals.add(item.getJob(), Refusal.Cause.STALE, "This scheduler has no such job now.");
      } else if (plan.getOrder() > feed.seen().order()
          || !feed.log().isUnchangedSince(StateLog.Subject.job(item.getJob()), plan.getOrder())) {
        refusals.add(
            item.getJob(),
            Refusal.Cause.STALE,
            "It is not as it was at order ID %d.".formatted(plan.getOrder()));
      } else if (admits(new Decision(item, status))) {
        admitted.put(item.getAction(), new Decision(item, status));
      }
    }
    return admitted;
  }

  private boolean admits(Decision decision) {
    Optional<String> mistake = decision.mistake(snapshot, feed.seen().fleet(feed.cluster()));
    // The shipped scheduler records the ends of all jobs, so its pause holds for all of them.
    Optional<String> paused =
        Stream.of(feed.scheduler(), Entitlement.OF_JOB.scheduler())
            .filter(snapshot.policy()::isPaused)
            .findFirst();
    if (mistake.isPresent()) {
      refusals.add(decision.id(), Refusal.Cause.INVALID, mistake.get());
    } else if (paused.isPresent()
        && (decision.item().getAction() != Item.Action.WAIT || decision.item().getQueues())) {
      refusals.add(decision.id(), new WaitReason.Paused(paused.get()));
    } else if (decision.status().isPlaced()) {
      checkSuspension(decision);
    }
    return refusals.of(decision.id()).isEmpty();
  }

  private void checkSuspension(Decision decision) {
    Optional<Objection> objection = SuccessorPlanner.objection(snapshot, decision.status().live());
    if (objection.isPresent()) {
      refusals.add(
          decision.id(),
          Refusal.Cause.PROTECTED,
          objection.get().rule() == Objection.Rule.PROTECTED
              ? "One of its tasks is protected."
              : "It is younger than the minimum run time of %d s."
                  .formatted(snapshot.policy().minRunSeconds()));
    } else if (Optional.ofNullable(decision.status().reservation())
        .filter(room -> !room.victims().isEmpty())
        .isPresent()) {
      refusals.add(
          decision.id(),
          Refusal.Cause.PROTECTED,
          "It has preempted other tasks, so it must use their room.");
    } else if (!limits.tasks().tryTake(decision.unit().tasks())) {
      refusals.add(
          decision.id(),
          Refusal.Cause.LIMIT,
          "A scheduler suspends at most %d tasks a second on average."
              .formatted(PlanLimits.TASKS_A_SECOND));
    }
  }
}
