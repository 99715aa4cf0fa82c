package dev.ordinal.console.cluster.view;

import static dev.ordinal.console.cluster.view.TaskEntry.NEWEST_FIRST;
import static dev.ordinal.console.cluster.view.TaskEntry.SUMMARIZER;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ordinal.console.cluster.view.TaskEntry.Kind;
import dev.ordinal.console.past.PastCatalog;
import dev.ordinal.console.view.Paged;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The tasks of a cluster, the newest first, prepared so that a search takes milliseconds. The index
 * of another moment is derived from this one, and reads only the tasks that differ.
 */
public final class TaskIndex {
  private final Catalog catalog;
  private final String cluster;

  /** The newest first. Those with a version after that of the catalog do not count. */
  private final TaskColumns sorted;

  /** The other tasks. Only a {@linkplain #rewound rewound} index has any. */
  private final TaskColumns unsorted;

  private final Supplier<Multiset<Kind>> allKinds = Suppliers.memoize(() -> count(""));

  /**
   * What to list. An empty text selects all.
   *
   * @param state the name of a {@link TaskLine.State}
   * @param text a part of the ID, the group or the definition
   */
  public record Search(String group, String state, String text, long offset) {
    private boolean wants(Kind kind) {
      return kind.isIn(group) && (state.isEmpty() || state.equals(kind.state().name()));
    }
  }

  /**
   * The result of a search.
   *
   * @param counts the tasks that match all but the state, by state
   */
  public record Found(Map<TaskLine.State, Integer> counts, Paged<TaskLine> tasks) {}

  private TaskIndex(Catalog catalog, String cluster, TaskColumns sorted, List<TaskEntry> unsorted) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.sorted = sorted;
    this.unsorted = TaskColumns.of(unsorted);
  }

  /** The index of a cluster that does not exist. */
  public static TaskIndex empty(Catalog catalog, String cluster) {
    return new TaskIndex(catalog, cluster, TaskColumns.of(List.of()), List.of());
  }

  /** Reads all tasks of the cluster. */
  public static TaskIndex of(Catalog catalog, String cluster) {
    List<TaskEntry> all = SUMMARIZER.all(catalog, cluster).sorted(NEWEST_FIRST).toList();
    return new TaskIndex(catalog, cluster, TaskColumns.of(all), List.of());
  }

  /** The index of a state that was derived from this one. No other is derived from it in turn. */
  public TaskIndex rewound(PastCatalog<TaskEntry> past) {
    return new TaskIndex(past, cluster, sorted, past.replacedTasks(cluster));
  }

  /** The index of the same cluster in a state in which only the tasks with these IDs differ. */
  public TaskIndex movedTo(Catalog other, Set<String> changed) {
    TaskColumns moved = sorted.changed(read(catalog, changed), read(other, changed));
    return new TaskIndex(other, cluster, moved, List.of());
  }

  private List<TaskEntry> read(Catalog state, Set<String> ids) {
    return ids.stream().flatMap(id -> SUMMARIZER.find(state, cluster, id).stream()).toList();
  }

  /** The kinds of the tasks with this group and text, as in a {@link Search}. */
  Multiset<Kind> kinds(String group, String text) {
    return Multisets.filter(
        text.isEmpty() ? allKinds.get() : count(text), kind -> kind.isIn(group));
  }

  private Multiset<Kind> count(String text) {
    TaskColumns.Filter filter = filter(_ -> true, text);
    Multiset<Kind> kinds = sorted.count(filter);
    kinds.addAll(unsorted.count(filter));
    return kinds;
  }

  static Map<TaskLine.State, Integer> byState(Multiset<Kind> kinds) {
    Map<TaskLine.State, Integer> counts = new EnumMap<>(TaskLine.State.class);
    kinds.forEachEntry((kind, count) -> counts.merge(kind.state(), count, Integer::sum));
    return counts;
  }

  public Found find(Search search) {
    Multiset<Kind> kinds = kinds(search.group(), search.text());
    int total = Multisets.filter(kinds, search::wants).size();
    Paged<TaskEntry> page = Paged.of(count -> newest(search, count), total, search.offset());
    Stream<Task> tasks = catalog.tasks(cluster, page.items().stream().map(TaskEntry::id));
    return new Found(
        byState(kinds), page.with(tasks.map(task -> TaskLine.of(task, catalog)).toList()));
  }

  /** At least the first {@code count} tasks of the search. */
  private List<TaskEntry> newest(Search search, int count) {
    TaskColumns.Filter filter = filter(search::wants, search.text());
    List<TaskEntry> newest = new ArrayList<>(sorted.select(filter).limit(count).toList());
    if (newest.addAll(unsorted.select(filter).collect(Comparators.least(count, NEWEST_FIRST)))) {
      newest.sort(NEWEST_FIRST);
    }
    return newest;
  }

  private TaskColumns.Filter filter(Predicate<Kind> kind, String text) {
    return new TaskColumns.Filter(catalog.order(), kind, new SearchText(text));
  }
}
