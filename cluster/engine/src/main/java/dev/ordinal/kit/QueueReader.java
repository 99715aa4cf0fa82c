package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Need;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Reads a queue in pass after pass. It interprets a row again only if it or its definition has
 * changed.
 */
final class QueueReader {
  private static final Comparator<Entry> URGENT_FIRST =
      Comparator.comparingInt((Entry each) -> each.task().priority())
          .reversed()
          .thenComparingLong(Entry::position);

  private final TaskQueue queue;

  /** The valid rows of the last pass. An unchanged row is parsed into the same object. */
  private IdentityHashMap<SubmissionRow, Entry> known = new IdentityHashMap<>();

  private record Entry(
      WaitingTask task, long position, long fromMillis, Optional<TaskDefinition> definition) {}

  QueueReader(TaskQueue queue) {
    this.queue = queue;
  }

  boolean isAffectedBy(Touched change) {
    return !change.on(queue.shelf()).isEmpty();
  }

  /**
   * See {@link TaskQueue#waiting}. {@code invalid} gets the name and the problem of each other row.
   */
  List<WaitingTask> read(Catalog seen, BiConsumer<String, String> invalid) {
    return sorted(seen, URGENT_FIRST, invalid);
  }

  /** The same in the order of their commits, and then by name. */
  List<WaitingTask> readByArrival(Catalog seen, BiConsumer<String, String> invalid) {
    return sorted(seen, Comparator.comparingLong(Entry::position), invalid);
  }

  private List<WaitingTask> sorted(
      Catalog seen, Comparator<Entry> order, BiConsumer<String, String> invalid) {
    Templates templates = new Templates(seen, queue.cluster(), queue.scheduler());
    IdentityHashMap<SubmissionRow, Entry> present = new IdentityHashMap<>(known.size());
    List<Entry> entries = new ArrayList<>();
    queue
        .shelf()
        .forEach(
            seen,
            (name, row) -> {
              Entry entry = entry(seen, name, row, templates);
              present.put(row.value(), entry);
              entries.add(entry);
            },
            invalid);
    known = present;
    entries.sort(order);
    long now = seen.documents().now().millis();
    return entries.stream().filter(each -> each.fromMillis() <= now).map(Entry::task).toList();
  }

  private Entry entry(
      Catalog seen, String name, Versioned<SubmissionRow> row, Templates templates) {
    Entry last = known.get(row.value());
    Submission asked = last == null ? row.value().submission() : last.task().submission();
    Optional<TaskDefinition> definition = templates.definition(asked.definition());
    if (last != null && last.definition().equals(definition)) {
      return last;
    }
    Instant submittedAt =
        last != null
            ? last.task().submittedAt()
            : row.value()
                .submittedAt()
                .orElseGet(() -> Instant.ofEpochMilli(seen.documents().now().millis()));
    Optional<AttemptRow> earlier = seen.on(queue.attempts(), name);
    return switch (templates.resolve(asked.definition(), asked.spec())) {
      case Templates.Valid(_, Need need) ->
          new Entry(
              new WaitingTask(queue, name, asked, need, submittedAt),
              earlier.map(AttemptRow::position).orElse(row.version()),
              earlier.map(AttemptRow::queuedFrom).map(Moment::millis).orElse(Long.MIN_VALUE),
              definition);
      case Templates.Invalid(String problem) -> throw new IllegalArgumentException(problem);
    };
  }
}
