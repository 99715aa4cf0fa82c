package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;

/** Receives every transaction of the clusters, one call at a time; a slow call delays the next. */
@Internal
public interface TransitionFollower {
  void committed(Transition transition);

  /** There are no further transactions of the clusters through {@code order}. */
  default void passed(long order) {}

  /** The last call: the transactions cannot be followed any further. */
  void ended(RuntimeException why);
}
