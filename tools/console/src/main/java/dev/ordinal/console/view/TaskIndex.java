package dev.ordinal.console.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The tasks of a cluster, the newest first, prepared so that a search takes milliseconds. */
public final class TaskIndex {
  private final Catalog catalog;
  private final List<Entry> all;
  private final Map<String, List<Entry>> byGroup;

  private record Entry(Task task, TaskLine.State state, long createdMillis) {
    boolean contains(String text) {
      return task.group().contains(text)
          || lastPartContains(task.taskArn(), text)
          || lastPartContains(task.taskDefinitionArn(), text);
    }

    private static boolean lastPartContains(String arn, String text) {
      return arn.indexOf(text, arn.lastIndexOf('/') + 1) >= 0;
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

  public TaskIndex(Catalog catalog, String cluster) {
    this.catalog = catalog;
    this.all =
        catalog
            .tasks(cluster)
            .map(Versioned::value)
            .map(task -> new Entry(task, TaskLine.state(task), task.createdAt().millis()))
            .sorted(Comparator.comparingLong(Entry::createdMillis).reversed())
            .toList();
    this.byGroup = all.stream().collect(Collectors.groupingBy(entry -> entry.task().group()));
  }

  public Found find(Search search) {
    Map<TaskLine.State, Integer> counts = new EnumMap<>(TaskLine.State.class);
    List<Task> found = new ArrayList<>();
    for (Entry entry : search.group().isEmpty() ? all : entries(search.group())) {
      if (search.text().isEmpty() || entry.contains(search.text())) {
        counts.merge(entry.state(), 1, Integer::sum);
        if (search.state().isEmpty() || search.state().equals(entry.state().name())) {
          found.add(entry.task());
        }
      }
    }
    return new Found(
        counts, Paged.of(found, search.offset()).map(task -> TaskLine.of(task, catalog)));
  }

  List<Task> of(String group) {
    return entries(group).stream().map(Entry::task).toList();
  }

  private List<Entry> entries(String group) {
    return byGroup.getOrDefault(group, List.of());
  }
}
