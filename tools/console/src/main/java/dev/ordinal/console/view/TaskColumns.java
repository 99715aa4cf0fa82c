package dev.ordinal.console.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.console.view.TaskEntry.Kind;
import java.util.Arrays;
import java.util.HashMap;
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
  private final Kind[] kinds;
  private final long[] versions;
  private final long[] idCharacters;

  /** Grows only while the list is built. */
  private int size;

  private TaskColumns(int capacity) {
    this.entries = new TaskEntry[capacity];
    this.kinds = new Kind[capacity];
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
    kinds[size] = task.kind();
    versions[size] = task.version();
    idCharacters[size] = task.idCharacters();
    size++;
  }

  private void append(TaskColumns other, int start, int end) {
    System.arraycopy(other.entries, start, entries, size, end - start);
    System.arraycopy(other.kinds, start, kinds, size, end - start);
    System.arraycopy(other.versions, start, versions, size, end - start);
    System.arraycopy(other.idCharacters, start, idCharacters, size, end - start);
    size += end - start;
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
    int passed = 0;
    for (Map.Entry<TaskEntry, Optional<TaskEntry>> change : changes.entrySet()) {
      int found = Arrays.binarySearch(entries, change.getKey(), TaskEntry.NEWEST_FIRST);
      int place = found < 0 ? -found - 1 : found;
      result.append(this, passed, place);
      change.getValue().ifPresent(result::append);
      passed = found < 0 ? place : place + 1;
    }
    result.append(this, passed, size);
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
    for (int place = 0; place < size; place++) {
      boolean _ = scan.selects(place);
    }
    Multiset<Kind> counts = HashMultiset.create();
    scan.tallies.forEach((kind, tally) -> counts.add(kind, tally.selected));
    return counts;
  }

  Stream<TaskEntry> select(Filter filter) {
    return IntStream.range(0, size)
        .filter(new Scan(filter)::selects)
        .mapToObj(place -> entries[place]);
  }

  /** What a scan knows of one kind. */
  private static final class KindTally {
    private final boolean isWanted;
    private final boolean hasText;
    private int selected;

    KindTally(Kind kind, Filter filter) {
      this.isWanted = filter.kind().test(kind);
      this.hasText = filter.text().isIn(kind.group()) || filter.text().isIn(kind.definition());
    }
  }

  /** Applies a filter, and counts what it selects. It tests each kind once. */
  private final class Scan {
    private final Filter filter;
    private final long characters;
    private final Map<Kind, KindTally> tallies = new HashMap<>();

    Scan(Filter filter) {
      this.filter = filter;
      this.characters = TaskEntry.characters(filter.text().lowerCase());
    }

    boolean selects(int place) {
      if (versions[place] > filter.order()) {
        return false;
      }
      KindTally tally = tallies.get(kinds[place]);
      if (tally == null) {
        tally = new KindTally(kinds[place], filter);
        tallies.put(kinds[place], tally);
      }
      boolean isSelected = tally.isWanted && (tally.hasText || hasTextInId(place));
      tally.selected += isSelected ? 1 : 0;
      return isSelected;
    }

    private boolean hasTextInId(int place) {
      return (idCharacters[place] & characters) == characters
          && filter.text().isIn(entries[place].id());
    }
  }
}
