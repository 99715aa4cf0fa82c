package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;

/** Receives the changes of clusters, one call at a time; a slow call delays the next. */
public interface ChangeFollower extends TransitionFollower {
  /** A transaction changed tasks or instances. */
  void changed(Changed changed);

  /** Receives every transaction, and passes it to one of the other methods. */
  @Internal
  @Override
  default void committed(Transition transition) {
    Changed changed = transition.changed();
    if (changed.isEmpty()) {
      passed(changed.order());
    } else {
      changed(changed);
    }
  }

  /** There are no further such changes through {@code order}. */
  @Override
  default void passed(long order) {}

  /** The last call: the changes cannot be followed any further. */
  @Override
  void ended(RuntimeException why);
}
