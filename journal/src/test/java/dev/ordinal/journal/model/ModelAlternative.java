package dev.ordinal.journal.model;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Key;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What the demands of an alternative depend on, beside the present state. */
final class ModelAlternative {
  final Map<Key, KeyState> beforeTransaction;
  final Map<Key, KeyState> atStart;
  final boolean isAtLevel09;
  final Set<Key> reservedPools = new TreeSet<>();
  final Set<Key> leftByWaitingRows = new TreeSet<>();
  boolean postpones;
  boolean forces;

  ModelAlternative(
      Map<Key, KeyState> beforeTransaction, Map<Key, KeyState> atStart, FeatureLevel level) {
    this.beforeTransaction = beforeTransaction;
    this.atStart = atStart;
    this.isAtLevel09 = level.isAtLeast(FeatureLevel.V0_9);
  }
}
