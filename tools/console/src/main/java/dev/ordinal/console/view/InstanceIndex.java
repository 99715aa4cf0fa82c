package dev.ordinal.console.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tiles of a cluster's instances, and the number of tasks on them by group. The index of
 * another moment is derived from this one, and reads only the instances that differ.
 */
public final class InstanceIndex {
  public static final InstanceIndex EMPTY = new InstanceIndex(List.of(), HashMultiset.create());

  /** By ID. */
  private final List<Entry> entries;

  private final List<Tile> tiles;
  private final Multiset<Kind> tasks;

  /** A deregistered instance has no tile. */
  private record Entry(InstanceState state, @Nullable Tile tile) {}

  private record Kind(String group, TaskStatus status) {}

  private InstanceIndex(List<Entry> entries, Multiset<Kind> tasks) {
    this.entries = entries;
    this.tiles = entries.stream().map(Entry::tile).filter(Objects::nonNull).toList();
    this.tasks = tasks;
  }

  /**
   * The index of the same cluster in an earlier or later state, whose instances are sorted by ID.
   */
  @SuppressWarnings("ReferenceEquality") // An unchanged instance keeps its object.
  public InstanceIndex movedTo(List<InstanceState> states) {
    List<Entry> moved = new ArrayList<>(states.size());
    Multiset<Kind> counted = HashMultiset.create(tasks);
    int next = 0;
    for (InstanceState state : states) {
      while (next < entries.size() && isOutdated(entries.get(next).state(), state)) {
        forEachTask(entries.get(next++).state(), counted::remove);
      }
      if (next < entries.size() && entries.get(next).state() == state) {
        moved.add(entries.get(next++));
      } else {
        forEachTask(state, counted::add);
        moved.add(
            new Entry(state, state.instance().isRegistered() ? InstanceViews.tile(state) : null));
      }
    }
    for (Entry gone : entries.subList(next, entries.size())) {
      forEachTask(gone.state(), counted::remove);
    }
    return new InstanceIndex(moved, counted);
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isOutdated(InstanceState known, InstanceState next) {
    return known != next && known.id().compareTo(next.id()) <= 0;
  }

  private static void forEachTask(InstanceState state, Consumer<Kind> action) {
    for (Placed task : state.tasks()) {
      if (task.isToRun()) {
        action.accept(new Kind(task.group(), task.lastStatus()));
      }
    }
  }

  /** Those of the registered instances, by ID. */
  public List<Tile> tiles() {
    return tiles;
  }

  /** The number of a group's tasks that have this status, and were not told to stop. */
  int tasks(String group, TaskStatus status) {
    return tasks.count(new Kind(group, status));
  }
}
