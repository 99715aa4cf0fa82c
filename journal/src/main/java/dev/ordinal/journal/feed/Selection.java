package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The key filter of a subscription: a set of prefixes.
 *
 * @param ranges ascending; none overlaps another
 */
public record Selection(List<KeyRange> ranges) {
  /** Also selects records that changed no key. */
  public static final Selection EVERYTHING = new Selection(List.of(KeyRange.EVERYTHING));

  public Selection {
    ranges = List.copyOf(ranges);
    for (int i = 1; i < ranges.size(); i++) {
      Key end = ranges.get(i - 1).end();
      if (end == null || end.compareTo(ranges.get(i).start()) > 0) {
        throw new IllegalArgumentException("ranges must not overlap, were " + ranges);
      }
    }
  }

  /** The keys that begin with one of {@code prefixes}; without any, all keys. */
  public static Selection under(List<Key> prefixes) {
    if (prefixes.isEmpty()) {
      return EVERYTHING;
    }
    List<KeyRange> ranges = new ArrayList<>();
    for (Key prefix : new TreeSet<>(prefixes)) {
      if (ranges.isEmpty() || !ranges.getLast().contains(prefix)) {
        ranges.add(KeyRange.under(prefix));
      }
    }
    return new Selection(ranges);
  }

  /** Returns the same keys, except those that begin with {@code prefix}. */
  public Selection without(Key prefix) {
    Key after = KeyRange.under(prefix).end();
    List<KeyRange> rest = new ArrayList<>();
    for (KeyRange range : ranges) {
      if (range.start().compareTo(prefix) < 0) {
        rest.add(range.contains(prefix) ? new KeyRange(range.start(), prefix) : range);
      }
      if (after != null && range.contains(after)) {
        rest.add(new KeyRange(after, range.end()));
      } else if (after != null && range.start().compareTo(after) > 0) {
        rest.add(range);
      }
    }
    return new Selection(rest);
  }

  boolean selects(JournalRecord candidate) {
    for (Effect effect : candidate.effects()) {
      if (admits(effect.key())) {
        return true;
      }
    }
    return equals(EVERYTHING);
  }

  public boolean admits(Key key) {
    return KeyRange.anyContains(ranges, key);
  }
}
