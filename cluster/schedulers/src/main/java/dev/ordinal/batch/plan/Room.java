package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The resources for jobs.
 *
 * @param all the total of all instances, free or not
 * @param near whether a job, by name, should first go to an instance, by ID. So copies of the
 *     scheduler that start different jobs do not choose the same instances
 */
public record Room(List<Instance> instances, Amount all, BiPredicate<String, String> near) {
  public Room {
    instances = List.copyOf(instances);
  }

  /** Applies {@code choice} to instances near the job, if there are any. */
  Choice near(Job job, Choice choice) {
    return fitting -> {
      List<Instance> first =
          fitting.stream().filter(each -> near.test(job.name(), each.id())).toList();
      return choice.among(first.isEmpty() ? fitting : first);
    };
  }

  /** The instances as {@code candidate} sees them: the room held for it counts as free. */
  List<Instance> seenBy(Candidate candidate) {
    return instances.stream()
        .map(instance -> {
          Amount held = candidate.held().getOrDefault(instance.id(), Amount.NONE);
          return instance.withRoom(held.cpu(), held.memory());
        })
        .toList();
  }
}
