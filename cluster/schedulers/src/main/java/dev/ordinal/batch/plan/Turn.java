package dev.ordinal.batch.plan;

import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a job gets now.
 *
 * @param places the instance of each task to start, by task number
 * @param why finds out why other tasks do not start, which takes a look at every instance; null:
 *     nothing is in their way
 * @param room finds out what is reserved and preempted for them; only a forecast knows that
 */
public record Turn(
    Candidate candidate,
    SortedMap<Integer, String> places,
    Claim claim,
    @Nullable Supplier<WaitReason> why,
    Supplier<PreemptionPlan> room) {
  /** What the job asks the engine for, after its starts. */
  public enum Claim {
    NOTHING,
    ROOM,
    QUOTA
  }

  public Turn {
    places = Collections.unmodifiableSortedMap(places);
  }

  /** The same with the reason that {@code stronger} gives, if it gives one. */
  public Turn preferring(Supplier<Optional<WaitReason>> stronger) {
    Supplier<WaitReason> own = why;
    return own == null
        ? this
        : new Turn(candidate, places, claim, () -> stronger.get().orElseGet(own), room);
  }

  public Turn withRoom(Supplier<PreemptionPlan> plan) {
    return new Turn(candidate, places, claim, why, plan);
  }

  public Optional<WaitReason> reason() {
    return Optional.ofNullable(why).map(Supplier::get);
  }
}
