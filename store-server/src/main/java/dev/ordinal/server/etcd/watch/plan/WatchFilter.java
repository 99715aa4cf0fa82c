package dev.ordinal.server.etcd.watch.plan;

import com.google.common.collect.Lists;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.Collections;
import java.util.List;

/** The changes that a watch asks for. */
public record WatchFilter(KeyRange range, boolean puts, boolean deletes) {
  /** The effects of {@code record} in the range. A record may have a great many others. */
  List<Effect> inRange(JournalRecord record) {
    List<Effect> effects = record.effects();
    Key end = range.end();
    return effects.subList(
        firstFrom(range.start(), effects), end == null ? effects.size() : firstFrom(end, effects));
  }

  private static int firstFrom(Key key, List<Effect> effects) {
    int found = Collections.binarySearch(Lists.transform(effects, Effect::key), key);
    return found >= 0 ? found : -found - 1;
  }

  boolean admitsKind(Effect effect) {
    return effect.state().exists() ? puts : deletes;
  }
}
