package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Expiry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The net changes of the index of expiries, as an overlay on an earlier state of that index. */
public final class ExpiryChanges {
  /** The heap of an entry, without the bytes of its key. */
  private static final long ENTRY_BYTES = 112;

  private final NavigableMap<Expiry, Boolean> changed = new TreeMap<>();
  private long bytes;

  /** A state of the index. */
  public interface Index {
    /** The first {@code max} expiries from {@code from} on, ascending. */
    List<Expiry> first(Expiry from, int max);
  }

  /** Adds an expiry that is absent, or removes one that is present. Opposite changes cancel. */
  public void change(Expiry expiry, boolean isAdded) {
    long size = ENTRY_BYTES + expiry.key().length();
    if (changed.remove(expiry) == null) {
      changed.put(expiry, isAdded);
      bytes += size;
    } else {
      bytes -= size;
    }
  }

  /** For each changed expiry, whether it was added. */
  public Map<Expiry, Boolean> all() {
    return Collections.unmodifiableMap(changed);
  }

  /** The estimated heap size. */
  public long bytes() {
    return bytes;
  }

  /** The index after these changes. {@code earlier} may have them already. */
  public Index over(Index earlier) {
    return changed.isEmpty() ? earlier : (from, max) -> first(earlier, from, max);
  }

  private List<Expiry> first(Index earlier, Expiry from, int max) {
    List<Expiry> found = new ArrayList<>();
    Expiry rest = from;
    while (rest != null && found.size() < max) {
      List<Expiry> page = earlier.first(rest, max);
      Expiry until = page.size() < max ? null : page.getLast().successor();
      page.stream().filter(each -> !changed.containsKey(each)).forEach(found::add);
      found.addAll(added(until == null ? changed.tailMap(rest) : changed.subMap(rest, until), max));
      rest = until;
    }
    return found.stream().sorted().limit(max).toList();
  }

  /** A stream would first count all of {@code part}. */
  private static List<Expiry> added(Map<Expiry, Boolean> part, int max) {
    List<Expiry> added = new ArrayList<>();
    for (var all = part.entrySet().iterator(); added.size() < max && all.hasNext(); ) {
      Map.Entry<Expiry, Boolean> each = all.next();
      if (each.getValue()) {
        added.add(each.getKey());
      }
    }
    return added;
  }
}
