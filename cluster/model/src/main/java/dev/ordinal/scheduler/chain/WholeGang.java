package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;

/** A {@link GangPlanner} recognises this choice, and asks it for all tasks at once. */
@Internal
public record WholeGang(GangChoice choice) implements Choice {
  /** A single task is a gang of one. */
  @Override
  public Optional<Instance> among(List<Instance> fitting) {
    return choice
        .among(fitting.stream().map(each -> new GangChoice.Offer(each, 1)).toList(), 1)
        .stream()
        .findFirst();
  }

  /**
   * Returns the instance ID of each task in the first domain that the choice accepts, or none.
   *
   * @throws IllegalArgumentException if the choice takes what was not offered, or too few or many
   */
  public List<String> places(List<Gang.Domain> domains, int count) {
    for (Gang.Domain domain : domains) {
      List<Instance> chosen = choice.among(domain.offers(), count);
      if (!chosen.isEmpty()) {
        List<String> ids = chosen.stream().map(Instance::id).toList();
        if (ids.size() != count || !domain.holds(ids)) {
          throw new IllegalArgumentException(
              "the choice for a gang must return %d instances within the offers, or none, not %s"
                  .formatted(count, ids));
        }
        return ids;
      }
    }
    return List.of();
  }
}
