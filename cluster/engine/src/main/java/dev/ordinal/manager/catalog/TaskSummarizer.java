package dev.ordinal.manager.catalog;

import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reduces stored tasks to what a program keeps of each. It skips rows that are not tasks, so that
 * such a row hides no other.
 */
@Internal
public final class TaskSummarizer<T> {
  private static final Logger LOG = LoggerFactory.getLogger(TaskSummarizer.class);

  private final Function<Versioned<Task>, T> summary;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  public TaskSummarizer(Function<Versioned<Task>, T> summary) {
    this.summary = summary;
  }

  /** The summaries of all tasks of a cluster, by ID. */
  public Stream<T> all(Catalog catalog, String cluster) {
    return catalog.view().scan(Keys.TASKS.under(cluster)).flatMap(row -> of(row, catalog).stream());
  }

  public Optional<T> find(Catalog catalog, String cluster, String id) {
    try {
      return catalog.view().get(Keys.TASKS.key(cluster, id)).flatMap(row -> of(row, catalog));
    } catch (EcsException invalidId) {
      return Optional.empty();
    }
  }

  /** The summaries of the tasks of {@code past} that {@code present} has changed or deleted. */
  public List<T> replaced(Catalog past, Catalog present, String cluster) {
    return past.view()
        .scan(Keys.TASKS.under(cluster))
        .filter(row ->
            present
                .view()
                .get(row.key())
                .filter(now -> now.modifiedAt().equals(row.modifiedAt()))
                .isEmpty())
        .flatMap(row -> of(row, past).stream())
        .toList();
  }

  /** The summary of a task's row, parsed by {@code catalog}. */
  public Optional<T> of(Row row, Catalog catalog) {
    try {
      Task task = catalog.documents().read(row, Task.class);
      return row.key().equals(Keys.TASKS.key(task.clusterName(), task.id()))
          ? Optional.of(summary.apply(new Versioned<>(task, row.modifiedAt().value())))
          : Optional.empty();
    } catch (RuntimeException malformed) {
      if (!hasWarned.getAndSet(true)) {
        LOG.atWarn()
            .addKeyValue("key", Printable.of(row.key().text()))
            .addKeyValue("failure", malformed.getClass().getName())
            .log("a row is not a task; all such rows are left out until they are corrected");
      }
      return Optional.empty();
    }
  }
}
