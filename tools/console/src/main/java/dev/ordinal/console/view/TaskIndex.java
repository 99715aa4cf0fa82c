package dev.ordinal.console.view;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.ordinal.manager.catalog.Catalog;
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

  private static final Interner<Kind> KINDS = Interners.newWeakInterner();

  private final Catalog catalog;
  private final String cluster;
  private final List<Entry> all;

  /** The kinds of all entries. Only a search for a text has to read the entries to count them. */
  private final Multiset<Kind> kinds;

  /** What many tasks share. */
  private record Kind(String group, String definition, TaskLine.State state) {
    boolean isIn(String wantedGroup) {
      return wantedGroup.isEmpty() || wantedGroup.equals(group);
    }
  }

  /** {@code idCharacters} rules out most IDs without reading them, which misses the CPU's cache. */
  private record Entry(String id, long idCharacters, Kind kind, long createdMillis) {
    static Entry of(Versioned<Task> stored) {
      Task task = stored.value();
      Kind kind =
          new Kind(
              task.group(), TaskLine.definition(task.taskDefinitionArn()), TaskLine.state(task));
      return new Entry(
          task.id(), characters(task.id()), KINDS.intern(kind), task.createdAt().millis());
    }

    boolean contains(String text, long textCharacters) {
      return kind.group().contains(text)
          || kind.definition().contains(text)
          || ((idCharacters & textCharacters) == textCharacters && id.contains(text));
    }
  }

  /** A bit for each character of the text. All but digits and letters share one. */
  private static long characters(String text) {
    long bits = 0;
    for (int i = 0; i < text.length(); i++) {
      bits |= 1L << (Character.digit(text.charAt(i), Character.MAX_RADIX) + 1);
    }
    return bits;
  }

  /**
   * What to list. An empty text selects all.
   *
   * @param state the name of a {@link TaskLine.State}
   * @param text a part of the ID, the group or the definition
   */
  public record Search(String group, String state, String text, long offset) {
    private boolean wants(TaskLine.State other) {
      return state.isEmpty() || state.equals(other.name());
    }
  }

  /**
   * The result of a search.
   *
   * @param counts the tasks that match all but the state, by state
   */
  public record Found(Map<TaskLine.State, Integer> counts, Paged<TaskLine> tasks) {}

  private TaskIndex(Catalog catalog, String cluster, List<Entry> all, Multiset<Kind> kinds) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.all = all;
    this.kinds = kinds;
  }

  /** Reads all tasks of the cluster. */
  public static TaskIndex of(Catalog catalog, String cluster) {
    List<Entry> all = sorted(catalog.tasks(cluster));
    return new TaskIndex(
        catalog, cluster, all, HashMultiset.create(Lists.transform(all, Entry::kind)));
  }

  /** The index of the same cluster in a state in which only the tasks with these IDs differ. */
  public TaskIndex movedTo(Catalog other, Set<String> changed) {
    List<Entry> removed =
        sorted(changed.stream().flatMap(id -> catalog.task(cluster, id).stream()));
    List<Entry> added = sorted(changed.stream().flatMap(id -> other.task(cluster, id).stream()));
    Multiset<Kind> counted = HashMultiset.create(kinds);
    removed.forEach(entry -> counted.remove(entry.kind()));
    added.forEach(entry -> counted.add(entry.kind()));
    return new TaskIndex(other, cluster, merged(without(all, removed), added), counted);
  }

  private static List<Entry> sorted(Stream<Versioned<Task>> tasks) {
    return tasks.map(Entry::of).sorted(NEWEST_FIRST).toList();
  }

  private static List<Entry> without(List<Entry> many, List<Entry> few) {
    List<Entry> rest = new ArrayList<>(many.size() - few.size());
    int passed = 0;
    for (Entry entry : few) {
      int place = Collections.binarySearch(many, entry, NEWEST_FIRST);
      rest.addAll(many.subList(passed, place));
      passed = place + 1;
    }
    rest.addAll(many.subList(passed, many.size()));
    return rest;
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
    List<Entry> candidates = search.text().isEmpty() ? all : containing(search);
    if (search.text().isEmpty()) {
      kinds.forEachEntry(
          (kind, count) -> counts.add(kind.state(), kind.isIn(search.group()) ? count : 0));
    } else {
      candidates.forEach(entry -> counts.add(entry.kind().state()));
    }
    int total = counts.elementSet().stream().filter(search::wants).mapToInt(counts::count).sum();
    Stream<Entry> found =
        candidates.stream()
            .filter(each -> each.kind().isIn(search.group()) && search.wants(each.kind().state()));
    return new Found(
        Maps.toMap(counts.elementSet(), counts::count),
        Paged.of(found, total, search.offset()).map(each -> TaskLine.of(task(each), catalog)));
  }

  private List<Entry> containing(Search search) {
    long characters = characters(search.text());
    return all.stream()
        .filter(
            each -> each.kind().isIn(search.group()) && each.contains(search.text(), characters))
        .toList();
  }

  private Task task(Entry entry) {
    return catalog.task(cluster, entry.id()).orElseThrow().value();
  }
}
