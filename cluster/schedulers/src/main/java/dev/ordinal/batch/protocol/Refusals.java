package dev.ordinal.batch.protocol;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the refusals of one plan. */
final class Refusals {
  private static final Set<Refusal.Cause> PASSING =
      Set.of(
          Refusal.Cause.BEHIND,
          Refusal.Cause.LIMIT,
          Refusal.Cause.CONFLICT,
          Refusal.Cause.PROTECTED);

  /** These causes only say why a job in the queue waits. */
  private static final Set<Refusal.Cause> LACKING =
      Set.of(Refusal.Cause.NO_ROOM, Refusal.Cause.CEILING, Refusal.Cause.BEHIND);

  private static final double RETRY_SECONDS = 1;

  private final Map<String, Refusal> byJob = new HashMap<>();

  void add(String job, Refusal.Cause cause, String message) {
    byJob.put(job, Refusal.newBuilder().setJob(job).setCause(cause).setMessage(message).build());
  }

  void add(String job, WaitReason reason) {
    Refusal.Cause cause =
        switch (reason) {
          case WaitReason.Behind _ -> Refusal.Cause.BEHIND;
          case WaitReason.AtCeiling _ -> Refusal.Cause.CEILING;
          case WaitReason.Paused _ -> Refusal.Cause.PAUSED;
          default -> Refusal.Cause.NO_ROOM;
        };
    add(job, cause, WaitWords.line(reason));
  }

  void addConflict(String job) {
    add(job, Refusal.Cause.CONFLICT, "Another transaction has changed it, or has taken its room.");
  }

  /** Refuses a suspension or move whose successor gets no capacity. */
  void addLostSuccessor(String job, String successor) {
    add(
        job,
        of(successor).map(Refusal::getCause).orElse(Refusal.Cause.NO_ROOM),
        "Its successor %s gets no room in this plan, so it stays where it is."
            .formatted(successor));
  }

  Optional<Refusal> of(String job) {
    return Optional.ofNullable(byJob.get(job));
  }

  /** With {@code retriesNow}, the scheduler is asked again at once. */
  PlanResult result(Plan plan, Moment now, boolean retriesNow) {
    PlanResult.Builder result = PlanResult.newBuilder();
    plan.getItemsList()
        .forEach(item ->
            of(item.getJob())
                .filter(each -> !(item.getQueues() && LACKING.contains(each.getCause())))
                .ifPresent(result::addRefusals));
    double wakeAt = plan.hasWakeAt() ? plan.getWakeAt() : Double.POSITIVE_INFINITY;
    if (retriesNow || byJob.values().stream().map(Refusal::getCause).anyMatch(PASSING::contains)) {
      wakeAt =
          Math.min(wakeAt, StateMessages.seconds(now.millis()) + (retriesNow ? 0 : RETRY_SECONDS));
    }
    return (Double.isFinite(wakeAt) ? result.setWakeAt(wakeAt) : result).build();
  }
}
