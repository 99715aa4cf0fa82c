package dev.ordinal.testkit.judge;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.ordinal.client.Change;
import dev.ordinal.client.Counter;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Value;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.machine.ContainerEvent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The latest faults, transactions and events of containers. */
final class Timeline {

  private static final int KEPT_MAX = 10_000;
  private static final int FAULTS_SHOWN_MAX = 12;
  private static final int EVENTS_SHOWN_MAX = 16;
  private static final int CHANGES_SHOWN_MAX = 6;
  private static final int VALUE_LENGTH_MAX = 60;
  private static final Predicate<String> IS_ID =
      Pattern.compile("[0-9a-f-]{32,36}").asMatchPredicate();
  private static final Splitter WORDS = Splitter.onPattern("[^\\w-]+").omitEmptyStrings();

  private final InstantSource clock;
  private final String cluster;
  private final Instant start;
  private final Deque<Entry> entries = new ArrayDeque<>();

  private sealed interface Entry {
    Instant time();
  }

  private record OfFault(Instant time, String text) implements Entry {}

  private record OfCommit(Instant time, JournalRecord record) implements Entry {}

  private record OfContainer(Instant time, ContainerEvent event) implements Entry {}

  Timeline(InstantSource clock, String cluster) {
    this.clock = clock;
    this.cluster = cluster;
    this.start = clock.instant();
  }

  void addFault(String text) {
    keep(new OfFault(clock.instant(), text));
  }

  void add(JournalRecord record) {
    keep(new OfCommit(clock.instant(), record));
  }

  void add(ContainerEvent event) {
    keep(new OfContainer(clock.instant(), event));
  }

  private void keep(Entry entry) {
    entries.add(entry);
    if (entries.size() > KEPT_MAX) {
      entries.remove();
    }
  }

  /** The time since the start. */
  String elapsed(Instant time) {
    return String.format(Locale.ROOT, "%.3f s", start.until(time).toMillis() / 1e3);
  }

  /**
   * The last faults, and the last events of what {@code detail} names. If it names nothing that has
   * events, the last events of all tasks stand in.
   */
  String leadingTo(String detail) {
    Set<String> names = namesIn(detail);
    boolean namesSome =
        entries.stream().anyMatch(entry -> entry instanceof OfCommit && concerns(entry, names));
    Deque<String> lines = new ArrayDeque<>();
    int faults = 0;
    int events = 0;
    for (Entry entry : entries.reversed()) {
      boolean isShown =
          entry instanceof OfFault
              ? faults++ < FAULTS_SHOWN_MAX
              : (namesSome ? concerns(entry, names) : isOfTasks(entry))
                  && events++ < EVENTS_SHOWN_MAX;
      if (isShown) {
        lines.addFirst("%12s  %s".formatted(elapsed(entry.time()), text(entry, names)));
      }
    }
    return String.join("\n", lines);
  }

  /** The IDs of tasks and instances, or else all words that can name a group. */
  private Set<String> namesIn(String detail) {
    Set<String> names = new HashSet<>(WORDS.splitToList(detail));
    if (names.stream().anyMatch(IS_ID)) {
      names.removeIf(IS_ID.negate());
    }
    names.removeAll(List.of(cluster, "cpu", "memory", "service", "job", "family"));
    names.removeIf(name -> name.matches("\\d+"));
    return names;
  }

  private static boolean isOfTasks(Entry entry) {
    return !(entry instanceof OfCommit commit)
        || commit.record().changes().stream()
            .anyMatch(change -> StoredTasks.read(change).isPresent());
  }

  private static boolean concerns(Entry entry, Set<String> names) {
    return switch (entry) {
      case OfFault _ -> true;
      case OfCommit(_, var record) ->
          record.changes().stream().anyMatch(change -> concerns(change, names));
      case OfContainer(_, var event) -> names.contains(event.container().taskId());
    };
  }

  private static boolean concerns(Change change, Set<String> names) {
    String group = StoredTasks.read(change).map(Task::group).orElse("");
    return WORDS.splitToStream(change.key().text() + " " + group).skip(2).anyMatch(names::contains);
  }

  private static String text(Entry entry, Set<String> names) {
    return switch (entry) {
      case OfFault(_, String text) -> "fault: " + text;
      case OfCommit(_, var record) -> text(record, names);
      case OfContainer(_, var event) -> event.toString();
    };
  }

  private static String text(JournalRecord record, Set<String> names) {
    String scheduler = record.labels().get(ClusterStore.SCHEDULER_LABEL);
    List<Change> shown =
        record.changes().stream()
            .filter(change -> concerns(change, names) || StoredTasks.read(change).isPresent())
            .filter(
                change -> !change.key().text().startsWith("ecs/placed/")) // It repeats the task.
            .sorted(Comparator.comparing(change -> !concerns(change, names)))
            .limit(CHANGES_SHOWN_MAX)
            .toList();
    StringBuilder text = new StringBuilder("order ID " + record.order().value());
    text.append(scheduler == null ? "" : " by " + scheduler)
        .append(", rows changed: ")
        .append(record.changes().size());
    shown.forEach(change ->
        text.append("\n                ")
            .append(
                Printable.of(
                    StoredTasks.read(change).map(Timeline::text).orElseGet(() -> text(change)))));
    return text.toString();
  }

  private static String text(Task task) {
    Task.Progress progress = task.progress();
    return "task %s of %s is %s%s"
        .formatted(
            task.id(),
            task.group(),
            progress.lastStatus(),
            progress.isToStop()
                ? (progress.isStopped() ? ": " : " and should stop: ") + progress.stoppedReason()
                : " on " + task.instanceId());
  }

  private static String text(Change change) {
    return change.key().text()
        + switch (change.content()) {
          case null -> " is deleted";
          case Counter counter -> " = " + counter.value();
          case Value value -> " = " + Ascii.truncate(value.text(), VALUE_LENGTH_MAX, "...");
        };
  }
}
