package dev.ordinal.console.view;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ChangedTasks;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The tasks of a cluster, the newest first, prepared so that a search takes milliseconds. The index
 * of another moment is derived from this one, and reads only the tasks that differ.
 */
public final class TaskIndex {
  private static final Comparator<Entry> NEWEST_FIRST =
      Comparator.comparingLong(Entry::createdMillis).reversed().thenComparing(Entry::id);

  /** Many tasks share a group and a definition. Shared strings keep a search in the CPU's cache. */
  private static final Interner<String> NAMES = Interners.newWeakInterner();

  private final Catalog catalog;
  private final String cluster;
  private final List<Entry> all;

  private record Entry(
      String id, String group, String definition, TaskLine.State state, long createdMillis) {
    static Entry of(Versioned<Task> stored) {
      Task task = stored.value();
      return new Entry(
          task.id(),
          NAMES.intern(task.group()),
          NAMES.intern(TaskLine.definition(task.taskDefinitionArn())),
          TaskLine.state(task),
          task.createdAt().millis());
    }

    boolean matches(Search search) {
      String text = search.text();
      return (search.group().isEmpty() || search.group().equals(group))
          && (text.isEmpty()
              || group.contains(text)
              || definition.contains(text)
              || id.contains(text));
    }
  }

  /**
   * What to list. An empty text selects all.
   *
   * @param state the name of a {@link TaskLine.State}
   * @param text a part of the ID, the group or the definition
   */
  public record Search(String group, String state, String text, long offset) {}

  /**
   * The result of a search.
   *
   * @param counts the tasks that match all but the state, by state
   */
  public record Found(Map<TaskLine.State, Integer> counts, Paged<TaskLine> tasks) {}

  private TaskIndex(Catalog catalog, String cluster, List<Entry> all) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.all = all;
  }

  /** Reads all tasks of the cluster. */
  public static TaskIndex of(Catalog catalog, String cluster) {
    return new TaskIndex(catalog, cluster, sorted(catalog.tasks(cluster)));
  }

  /** The index of the same cluster in an earlier or later state. */
  public TaskIndex in(Catalog other) {
    Set<String> changed = ChangedTasks.between(catalog, other, cluster);
    if (changed.isEmpty()) {
      return new TaskIndex(other, cluster, all);
    }
    List<Entry> kept = new ArrayList<>(all);
    kept.removeIf(entry -> changed.contains(entry.id()));
    List<Entry> added = sorted(changed.stream().flatMap(id -> other.task(cluster, id).stream()));
    return new TaskIndex(other, cluster, merged(kept, added));
  }

  private static List<Entry> sorted(Stream<Versioned<Task>> tasks) {
    return tasks.map(Entry::of).sorted(NEWEST_FIRST).toList();
  }

  private static List<Entry> merged(List<Entry> many, List<Entry> few) {
    List<Entry> merged = new ArrayList<>(many.size() + few.size());
    int copied = 0;
    for (Entry entry : few) {
      int place = -Collections.binarySearch(many, entry, NEWEST_FIRST) - 1;
      merged.addAll(many.subList(copied, place));
      merged.add(entry);
      copied = place;
    }
    merged.addAll(many.subList(copied, many.size()));
    return merged;
  }

  public Found find(Search search) {
    Multiset<TaskLine.State> counts = EnumMultiset.create(TaskLine.State.class);
    List<Entry> found = new ArrayList<>();
    for (Entry entry : all) {
      if (entry.matches(search)) {
        counts.add(entry.state());
        if (search.state().isEmpty() || search.state().equals(entry.state().name())) {
          found.add(entry);
        }
      }
    }
    return new Found(
        Maps.toMap(counts.elementSet(), counts::count),
        Paged.of(found, search.offset()).map(each -> TaskLine.of(task(each), catalog)));
  }

  List<Task> ofGroup(String group) {
    return all.stream().filter(entry -> entry.group().equals(group)).map(this::task).toList();
  }

  private Task task(Entry entry) {
    return catalog.task(cluster, entry.id()).orElseThrow().value();
  }
}
