package dev.ordinal.manager;

import dev.ordinal.manager.access.Rights;

/** A verb that shows rules of a cluster to its readers, and changes them for administrators. */
abstract class ShowOrChangeVerb extends StoreVerb {
  /** Returns whether its arguments ask for a change. */
  abstract boolean changes();

  @Override
  final void requireMore(Rights rights, String cluster) {
    if (changes()) {
      rights.requireAll(true);
    }
  }
}
