package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import java.util.List;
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
  /** Applies {@code choice} to instances near the job, if there are any. */
  Choice near(Job job, Choice choice) {
    return fitting -> {
      List<Instance> first =
          fitting.stream().filter(each -> near.test(job.name(), each.id())).toList();
      return choice.among(first.isEmpty() ? fitting : first);
    };
  }

  /** The instances as {@code candidate} sees them: the room held for it counts as free. */
  Fleet seenBy(Candidate candidate) {
    Planner planner = new Planner(instances, new Random(0));
    candidate.held().forEach((id, held) -> planner.giveBack(id, held.cpu(), held.memory()));
    return planner.fleet();
  }
}
