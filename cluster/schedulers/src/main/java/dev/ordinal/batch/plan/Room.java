package dev.ordinal.batch.plan;

import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Planner;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The resources for jobs.
 *
 * @param all the total of all instances, free or not
 * @param held by job and instance
 * @param residents by the ID of an instance. They change only together with that instance
 * @param failures by the ARN of a definition: how often it has failed lately on each instance
 */
public record Room(
    Fleet instances,
    Amount all,
    SortedMap<String, SortedMap<String, Amount>> held,
    Function<String, List<Resident>> residents,
    Function<String, Map<String, Integer>> failures) {
  /** The room held for a job, by instance. */
  public SortedMap<String, Amount> heldFor(String job) {
    return held.getOrDefault(job, Collections.emptySortedMap());
  }

  /** Lets the planner use the room held for a job. */
  void giveBack(String job, Planner to) {
    heldFor(job).forEach((instance, room) -> to.giveBack(instance, room.cpu(), room.memory()));
  }
}
