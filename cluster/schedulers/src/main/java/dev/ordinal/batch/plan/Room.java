package dev.ordinal.batch.plan;

import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Planner;
import java.util.Random;
import java.util.function.BiPredicate;

/**
 * The resources for jobs.
 *
 * @param all the total of all instances, free or not
 * @param near whether a job, by name, should first go to an instance, by ID. So copies of the
 *     scheduler that start different jobs do not choose the same instances
 */
public record Room(Fleet instances, Amount all, BiPredicate<String, String> near) {
  /** The instances as {@code candidate} sees them: the room held for it counts as free. */
  Fleet seenBy(Candidate candidate) {
    Planner planner = new Planner(instances, new Random(0));
    candidate.held().forEach((id, held) -> planner.giveBack(id, held.cpu(), held.memory()));
    return planner.fleet();
  }
}
