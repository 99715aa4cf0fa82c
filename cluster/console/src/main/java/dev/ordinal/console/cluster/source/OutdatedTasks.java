package dev.ordinal.console.cluster.source;

import dev.ordinal.console.cluster.view.TaskIndex;
import dev.ordinal.manager.catalog.Catalog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The task index of another moment, and the IDs of the tasks that each move since has changed. Most
 * pages list no tasks, so a move only notes them.
 */
record OutdatedTasks(TaskIndex index, List<List<String>> moves, int changes) {
  /** Beyond this, reading all tasks costs about the same. */
  private static final int CHANGES_MAX = 200_000;

  OutdatedTasks(TaskIndex index) {
    this(index, List.of(), 0);
  }

  /** Empty if the changes are too many to keep. */
  Optional<OutdatedTasks> after(List<String> move) {
    if (move.isEmpty()) {
      return Optional.of(this);
    } else if (changes + move.size() > CHANGES_MAX) {
      return Optional.empty();
    }
    List<List<String>> all = Stream.concat(moves.stream(), Stream.of(move)).toList();
    return Optional.of(new OutdatedTasks(index, all, changes + move.size()));
  }

  /** The index of the state after the last move. */
  TaskIndex update(Catalog catalog) {
    return index.movedTo(catalog, moves.stream().flatMap(List::stream).collect(Collectors.toSet()));
  }
}
