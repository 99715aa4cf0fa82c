package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.transaction.KeyRange;

/** The changes that a watch asks for. */
public record WatchFilter(KeyRange range, boolean puts, boolean deletes) {
  boolean admits(Effect effect) {
    return admitsKind(effect) && range.contains(effect.key());
  }

  boolean admitsKind(Effect effect) {
    return effect.state().exists() ? puts : deletes;
  }
}
