package dev.ordinal.replay.source;

import dev.ordinal.client.StoreMoment;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.MomentArgument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one span of a cluster. All times are those of commits, so they come from one clock. */
public final class SpanReader {
  private final String cluster;
  private final MomentArgument since;
  private final MomentArgument until;
  private final InstanceLog instances = new InstanceLog();
  private final TaskLog tasks = new TaskLog();
  private final @Nullable Duration restartCost;
  private final ClusterRows rows;

  /** Null until the first transaction, if the span begins before the store. */
  private @Nullable Instant start;

  private long now;

  /** With a {@code restartCost}, the tasks of the span count as having had checkpoints. */
  public SpanReader(
      String cluster, MomentArgument since, MomentArgument until, @Nullable Duration restartCost) {
    this.restartCost = restartCost;
    this.cluster = cluster;
    this.since = since;
    this.until = until;
    this.rows = new ClusterRows(cluster, instances, tasks);
  }

  /**
   * Reads the span from {@code source}, and tells {@code progress} how far it is.
   *
   * @throws IllegalArgumentException if it has nothing to replay, or too much
   */
  public RecordedSpan read(JournalSource source, Consumer<String> progress) {
    long first = source.first().order().value();
    long last = source.last().order().value();
    if (last < first) {
      throw new IllegalArgumentException(
          "--until is order ID %d, which is before --since, order ID %d".formatted(last, first));
    }
    if (first > 0) {
      start =
          since instanceof MomentArgument.AtTime(Instant time)
              ? time
              : source.first().time().orElse(null);
      rows.prefixes().forEach(prefix -> source.rows(prefix, rows::initially));
    }
    source.changes(
        rows.prefixes(),
        (moment, changes) -> {
          advanceTo(timeOf(moment));
          rows.changed(changes, now);
          progress.accept(
              "reading the journal: "
                  + 100 * (moment.order().value() - first) / (last - first)
                  + " %");
        });
    List<TaskHistory> histories = tasks.histories(instances.all(), restartCost);
    if (instances.all().isEmpty() || histories.stream().allMatch(each -> each.task().isPinned())) {
      throw new IllegalArgumentException(
          "the cluster '%s' %s from order ID %d to %d; check --cluster, --since and --until"
              .formatted(
                  cluster,
                  instances.all().isEmpty() ? "had no instance" : "got no task",
                  first,
                  last));
    }
    advanceTo(until instanceof MomentArgument.AtTime(Instant time) ? time : timeOf(source.last()));
    return recorded(histories, Objects.requireNonNull(start));
  }

  private RecordedSpan recorded(List<TaskHistory> histories, Instant from) {
    String words =
        "cluster %s from %s to %s"
            .formatted(
                cluster, MomentArgument.text(from), MomentArgument.text(from.plusMillis(now)));
    Trace trace =
        new Trace(
            words,
            instances.all(),
            histories.stream().map(TaskHistory::task).toList(),
            now,
            Stream.concat(tasks.notes().stream(), rows.notes().stream()).toList());
    return new RecordedSpan(
        trace,
        new RunHistory(RecordedSpan.ACTUAL, histories, rows.conflicts(), now, List.of()),
        rows.sharing());
  }

  /** A clock that was set back does not turn the trace's time back. */
  private void advanceTo(Instant time) {
    start = Objects.requireNonNullElse(start, time);
    now = Math.max(now, Duration.between(start, time).toMillis());
  }

  private static Instant timeOf(StoreMoment moment) {
    return moment
        .time()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "order ID %s is from before release 0.3 and has no time; choose a later --since"
                    .formatted(moment.order())));
  }
}
