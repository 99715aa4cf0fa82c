package dev.ordinal.scheduler.chain;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The choice of a group's strategies, whose spreads count only the tasks that will stay.
 *
 * @param leaving how many tasks of the group will stop, by instance
 */
@Internal
public record StayingChoice(Rules rules, SortedMap<String, Integer> leaving) implements Choice {
  public StayingChoice {
    leaving = ImmutableSortedMap.copyOf(leaving);
  }

  @Override
  public Optional<Instance> among(List<Instance> fitting) {
    return best(Fleet.of(fitting), fitting).stream().findFirst();
  }

  /** Returns the equally good instances. Tasks on the other instances of the fleet count too. */
  List<Instance> best(Fleet fleet, List<Instance> fitting) {
    return Scoring.lowest(fitting, Scoring.of(fleet, rules, leaving)::score);
  }
}
