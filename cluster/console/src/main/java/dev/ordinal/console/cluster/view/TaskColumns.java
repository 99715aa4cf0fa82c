package dev.ordinal.console.cluster.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.console.cluster.view.TaskEntry.Kind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A list of tasks with an array for each field that queries test. A scan of arrays is several times
 * faster than one of objects, which misses the CPU's cache. It is immutable.
 */
final class TaskColumns {
  private final TaskEntry[] entries;
  private final int[] kindNumbers;
  private final long[] versions;
  private final long[] idCharacters;

  /** The number of each kind that occurs. Like the size, it grows only while the list is built. */
  private final Map<Kind, Integer> kinds = new LinkedHashMap<>();

  private int size;

  private TaskColumns(int capacity) {
    this.entries = new TaskEntry[capacity];
    this.kindNumbers = new int[capacity];
    this.versions = new long[capacity];
    this.idCharacters = new long[capacity];
  }

  static TaskColumns of(List<TaskEntry> tasks) {
    TaskColumns columns = new TaskColumns(tasks.size());
    tasks.forEach(columns::append);
    return columns;
  }

  private void append(TaskEntry task) {
    entries[size] = task;
    kindNumbers[size] = numberOf(task.kind());
    versions[size] = task.version();
    idCharacters[size] = task.idCharacters();
    size++;
  }

  private int numberOf(Kind kind) {
    return kinds.computeIfAbsent(kind, _ -> kinds.size());
  }

  /** Appends parts of this list to another, which gets only the kinds of the copied tasks. */
  private final class Copier {
    private static final int UNKNOWN = -1;

    private final TaskColumns target;
    private final int[] numbersInTarget = new int[kinds.size()];

    Copier(TaskColumns target) {
      this.target = target;
      Arrays.fill(numbersInTarget, UNKNOWN);
    }

    void copy(int start, int end) {
      System.arraycopy(entries, start, target.entries, target.size, end - start);
      System.arraycopy(versions, start, target.versions, target.size, end - start);
      System.arraycopy(idCharacters, start, target.idCharacters, target.size, end - start);
      for (int place = start; place < end; place++) {
        int number = kindNumbers[place];
        if (numbersInTarget[number] == UNKNOWN) {
          numbersInTarget[number] = target.numberOf(entries[place].kind());
        }
        target.kindNumbers[target.size++] = numbersInTarget[number];
      }
    }
  }

  /** Removes and adds a few tasks. This list and the result have the newest first. */
  TaskColumns changed(List<TaskEntry> removed, List<TaskEntry> added) {
    if (removed.isEmpty() && added.isEmpty()) {
      return this;
    }
    SortedMap<TaskEntry, Optional<TaskEntry>> changes = new TreeMap<>(TaskEntry.NEWEST_FIRST);
    removed.forEach(task -> changes.put(task, Optional.empty()));
    added.forEach(task -> changes.put(task, Optional.of(task)));
    TaskColumns result = new TaskColumns(size - removed.size() + added.size());
    Copier unchanged = new Copier(result);
    int passed = 0;
    for (Map.Entry<TaskEntry, Optional<TaskEntry>> change : changes.entrySet()) {
      int found = Arrays.binarySearch(entries, change.getKey(), TaskEntry.NEWEST_FIRST);
      int place = found < 0 ? -found - 1 : found;
      unchanged.copy(passed, place);
      change.getValue().ifPresent(result::append);
      passed = found < 0 ? place : place + 1;
    }
    unchanged.copy(passed, size);
    return result;
  }

  /**
   * Which tasks a query reads.
   *
   * @param order those that have not changed after it
   * @param text a part of the ID, the group or the definition
   */
  record Filter(long order, Predicate<Kind> kind, SearchText text) {}

  /** The kinds of the selected tasks. */
  Multiset<Kind> count(Filter filter) {
    Scan scan = new Scan(filter);
    int[] selected = new int[kinds.size()];
    for (int place = 0; place < size; place++) {
      selected[kindNumbers[place]] += scan.selects(place) ? 1 : 0;
    }
    Multiset<Kind> counts = HashMultiset.create();
    kinds.forEach((kind, number) -> counts.add(kind, selected[number]));
    return counts;
  }

  Stream<TaskEntry> select(Filter filter) {
    return IntStream.range(0, size)
        .filter(new Scan(filter)::selects)
        .mapToObj(place -> entries[place]);
  }

  /** Applies a filter. It tests each kind once. */
  private final class Scan {
    private final Filter filter;
    private final long characters;
    private final boolean[] isWanted = new boolean[kinds.size()];
    private final boolean[] hasText = new boolean[kinds.size()];

    Scan(Filter filter) {
      this.filter = filter;
      this.characters = TaskEntry.characters(filter.text().lowerCase());
      kinds.forEach((kind, number) -> {
        isWanted[number] = filter.kind().test(kind);
        hasText[number] = filter.text().isIn(kind.group()) || filter.text().isIn(kind.definition());
      });
    }

    boolean selects(int place) {
      int kind = kindNumbers[place];
      return isWanted[kind]
          && versions[place] <= filter.order()
          && (hasText[kind] || hasTextInId(place));
    }

    private boolean hasTextInId(int place) {
      return (idCharacters[place] & characters) == characters
          && filter.text().isIn(entries[place].id());
    }
  }
}
