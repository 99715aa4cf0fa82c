package dev.ordinal.manager.network;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** What each agent knows about its cluster: settings, machines, names and tasks. Immutable. */
public final class Directory {
  public static final Directory EMPTY = new Directory(TreePMap.empty());

  private final TreePMap<String, Listed> entries;

  private Directory(TreePMap<String, Listed> entries) {
    this.entries = entries;
  }

  /**
   * A change of a directory, as managers send it.
   *
   * @param whole whether it replaces all entries, as the first one of a connection does
   * @param removed the keys of entries
   */
  public record Update(boolean whole, List<Listed> put, List<String> removed) {
    public static final String TYPE = "OrdinalDirectory";

    public Update {
      put = List.copyOf(put);
      removed = List.copyOf(removed);
    }

    public boolean isEmpty() {
      return !whole && put.isEmpty() && removed.isEmpty();
    }
  }

  public Directory after(Update update) {
    TreePMap<String, Listed> next =
        update.whole() ? EMPTY.entries : entries.minusAll(update.removed());
    for (Listed entry : update.put()) {
      next = next.plus(entry.key(), entry);
    }
    return new Directory(next);
  }

  public Update whole() {
    return new Update(true, List.copyOf(entries.values()), List.of());
  }

  /** Returns the least update after which each of these key prefixes has just its entries. */
  public Update changesTo(SortedMap<String, List<Listed>> parts) {
    List<Listed> put = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    parts.forEach((prefix, wanted) -> {
      SortedMap<String, Listed> former =
          new TreeMap<>(entries.subMap(prefix, prefix + Character.MAX_VALUE));
      for (Listed entry : wanted) {
        if (!entry.equals(former.remove(entry.key()))) {
          put.add(entry);
        }
      }
      removed.addAll(former.keySet());
    });
    return new Update(false, put, removed);
  }

  /** Returns the entries of one kind, by key. */
  public <T extends Listed> Stream<T> all(Class<T> kind) {
    return entries.values().stream().filter(kind::isInstance).map(kind::cast);
  }

  public Listed.Settings settings() {
    return entries.get(Listed.OF_CLUSTER) instanceof Listed.Settings settings
        ? settings
        : new Listed.Settings("", ClusterFeatures.NONE);
  }
}
