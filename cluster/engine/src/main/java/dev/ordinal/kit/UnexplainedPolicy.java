package dev.ordinal.kit;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import java.util.List;

/**
 * A policy for which the kit does not diagnose why its wishes do not fit. That is costly in a long
 * queue, and nobody reads the reasons of a replay.
 */
@Internal
public record UnexplainedPolicy(Policy policy) implements Policy {
  @Override
  public List<Wish> wishes(Catalog seen) {
    return policy.wishes(seen);
  }

  @Override
  public List<Wish> wishes(Catalog seen, List<WaitingTask> waiting) {
    return policy.wishes(seen, waiting);
  }

  @Override
  public List<Wish> wishes(Input input) {
    return policy.wishes(input);
  }

  @Override
  public boolean isAffectedBy(Touched change) {
    return policy.isAffectedBy(change);
  }
}
