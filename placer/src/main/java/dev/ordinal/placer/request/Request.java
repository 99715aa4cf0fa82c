package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A call: a task, or a gang that is placed as a whole.
 *
 * @param wireBytes the size of its message, from which its memory and its commit are estimated
 */
public record Request(List<Task> tasks, Affinity affinity, Wait waits, int wireBytes) {
  public static final int TASKS_MAX = 1024;

  /** The greatest ID of a call: 18 digits. */
  public static final long ID_MAX = 999_999_999_999_999_999L;

  public Request {
    tasks = List.copyOf(tasks);
    Task.require("tasks of a call", tasks.size(), 1, TASKS_MAX);
    Set<Key> keys = new HashSet<>();
    int prefixBytes = waits.reservations() == null ? 0 : waits.reservations().length();
    for (Task task : tasks) {
      if (tasks.size() > 1 && !keys.add(task.key())) {
        throw new IllegalArgumentException(
            "two tasks have the key %s; give each its own".formatted(task.key()));
      }
      Task.require(
          "bytes of the key of a reservation",
          (long) prefixBytes + task.key().length(),
          1,
          Limits.STANDARD.keyBytesMax());
      if (waits.reservations() != null && task.needs().size().isEmpty()) {
        throw new IllegalArgumentException(
            "%s has no size, so it cannot reserve a machine; give it one".formatted(task.key()));
      }
      String over = task.needs().strategy().over();
      if (!over.isEmpty() && !affinity.label().isEmpty() && !over.equals(affinity.label())) {
        throw new IllegalArgumentException(
            "a gang that is arranged by the label %s cannot also be spread over %s; leave one out"
                .formatted(affinity.label(), over));
      }
    }
  }

  /** The key by which people know the call. */
  public Key key() {
    return tasks.getFirst().key();
  }

  /** The keys of the rows of its reservations, by task; empty if it reserves nothing. */
  public List<Key> reservationKeys() {
    Key prefix = waits.reservations();
    return prefix == null ? List.of() : tasks.stream().map(task -> task.keyUnder(prefix)).toList();
  }

  /** Whether deleting its rows undoes its placement. */
  public boolean isUndoable() {
    return tasks.stream().allMatch(task -> task.writes().operations().isEmpty());
  }

  /** The same call with the needs of {@code newer}, which must have the same tasks. */
  public Request withNeedsOf(Request newer) {
    if (!newer.tasks.stream().map(Task::key).toList().equals(tasks.stream().map(Task::key).toList())
        || !Objects.equals(newer.waits.reservations(), waits.reservations())) {
      throw new IllegalArgumentException(
          "the call for %s was sent again with other keys; give a new call a new ID"
              .formatted(key()));
    }
    return withNeeds(newer.tasks.stream().map(Task::needs).toList());
  }

  /** The same call with these needs, by task. */
  public Request withNeeds(List<Needs> needs) {
    List<Task> changed = new ArrayList<>();
    for (int i = 0; i < tasks.size(); i++) {
      Task task = tasks.get(i);
      changed.add(new Task(task.key(), task.row(), needs.get(i), task.writes(), task.preferred()));
    }
    return new Request(changed, affinity, waits, wireBytes);
  }

  /** The estimated heap size of a call that waits for it, without its needs. */
  public long bytes() {
    long bytes = 256;
    for (Task task : tasks) {
      int parts = task.writes().guards().size() + task.writes().operations().size();
      bytes += 256 + task.key().length() + task.row().bytes() + 64L * task.preferred().size();
      bytes += parts == 0 ? 0 : 160L * parts + 2L * wireBytes / tasks.size();
    }
    return waits.reservations() == null ? bytes : bytes + 512L * tasks.size();
  }
}
