package dev.ordinal.manager.catalog;

/** Receives the changes of clusters, one call at a time; a slow call delays the next. */
public interface ChangeFollower {
  /** A transaction changed tasks or instances. */
  void changed(Changed changed);

  /** There are no further such changes through {@code order}. */
  default void passed(long order) {}

  /** The last call: the changes cannot be followed any further. */
  void ended(RuntimeException why);
}
