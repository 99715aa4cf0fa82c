package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An unfinished job, and what each of its tasks needs.
 *
 * @param held the room held for the job, by instance
 */
public record Candidate(
    Job job, TaskDefinition definition, Need need, Rules rules, SortedMap<String, Amount> held) {
  /** Packs tasks tightly, to leave room for large ones. */
  private static final List<PlacementStrategy> STRATEGIES =
      List.of(new PlacementStrategy("binpack", "memory"));

  public Candidate {
    held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
  }

  public static Candidate of(Job job, TaskDefinition definition, SortedMap<String, Amount> held) {
    return new Candidate(
        job,
        definition,
        Needs.of(definition),
        PlacementRules.of(job.group(), definition, List.of(), STRATEGIES),
        held);
  }
}
