package dev.ordinal.console.cluster.view;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.ordinal.manager.catalog.TaskSummarizer;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Task;
import java.util.Comparator;
import java.util.Objects;

/**
 * What lists need of a task to count, sort and search.
 *
 * @param idCharacters rules out most IDs without reading them, which misses the CPU's cache
 * @param version the order ID of its last change
 */
public record TaskEntry(String id, long idCharacters, Kind kind, long createdMillis, long version) {
  public static final TaskSummarizer<TaskEntry> SUMMARIZER = new TaskSummarizer<>(TaskEntry::of);

  static final Comparator<TaskEntry> NEWEST_FIRST =
      Comparator.comparingLong(TaskEntry::createdMillis).reversed().thenComparing(TaskEntry::id);

  private static final Interner<Kind> KINDS = Interners.newWeakInterner();

  /**
   * What many tasks share.
   *
   * @param deployment empty if the task belongs to no service
   * @param isUnhealthy whether it runs and fails its health check
   */
  public record Kind(
      String group,
      String definition,
      String deployment,
      TaskLine.State state,
      boolean isUnhealthy) {
    boolean isIn(String wantedGroup) {
      return wantedGroup.isEmpty() || wantedGroup.equals(group);
    }
  }

  private static TaskEntry of(Versioned<Task> stored) {
    Task task = stored.value();
    Kind kind =
        new Kind(
            task.group(),
            TaskLine.definition(task.taskDefinitionArn()),
            task.group().startsWith("service:")
                ? Objects.requireNonNullElse(task.startedBy(), "")
                : "",
            TaskLine.state(task),
            task.isRunning() && task.progress().healthStatus() == HealthStatus.UNHEALTHY);
    return new TaskEntry(
        task.id(),
        characters(task.id()),
        KINDS.intern(kind),
        task.createdAt().millis(),
        stored.version());
  }

  /** A bit for each character of the text, ignoring case. All but digits and letters share one. */
  static long characters(String text) {
    long bits = 0;
    for (int i = 0; i < text.length(); i++) {
      bits |= 1L << (Character.digit(text.charAt(i), Character.MAX_RADIX) + 1);
    }
    return bits;
  }
}
