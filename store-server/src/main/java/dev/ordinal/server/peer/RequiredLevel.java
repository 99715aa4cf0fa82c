package dev.ordinal.server.peer;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.journal.settings.FeatureLevel;
import java.util.function.Supplier;

/**
 * The feature level that a peer must support. A level counts as soon as this replica proposes it,
 * because a peer that cannot read that command would diverge. Safe for use by several threads.
 */
public final class RequiredLevel implements Supplier<FeatureLevel> {
  private final Supplier<FeatureLevel> inForce;
  private final Multiset<FeatureLevel> proposed = ConcurrentHashMultiset.create();

  public RequiredLevel(Supplier<FeatureLevel> inForce) {
    this.inForce = inForce;
  }

  /** Requires {@code level} until the result is run, which must happen once. */
  public Runnable hold(FeatureLevel level) {
    proposed.add(level);
    return () -> proposed.remove(level);
  }

  @Override
  public FeatureLevel get() {
    // In this order, because a proposal ends after its level has come into force.
    return proposed.stream()
        .reduce(FeatureLevel.OLDEST_SERVED, FeatureLevel::max)
        .max(inForce.get());
  }
}
