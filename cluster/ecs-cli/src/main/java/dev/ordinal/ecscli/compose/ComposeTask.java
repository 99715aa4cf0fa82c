package dev.ordinal.ecscli.compose;

import java.util.List;
import java.util.SortedMap;

/**
 * A Compose project as a task: each service is a container of it.
 *
 * @param runParameters further fields for {@code RunTask} and {@code CreateService}
 * @param ignored the keys that have no effect
 * @param notes what has another effect than in Docker Compose, or may be a mistake
 */
public record ComposeTask(
    Definition definition,
    SortedMap<String, Object> runParameters,
    List<String> ignored,
    List<String> notes) {
  public ComposeTask {
    ignored = List.copyOf(ignored);
    notes = List.copyOf(notes);
  }
}
