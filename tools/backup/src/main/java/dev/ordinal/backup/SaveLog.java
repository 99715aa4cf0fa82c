package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.metrics.FollowMetrics;
import dev.ordinal.backup.save.FollowReport;
import java.time.Duration;

/** Prints what {@code save} does, and counts it. */
final class SaveLog implements FollowReport {
  /** A problem that lasts is retried every second or two, and printed this often. */
  private static final Duration PROBLEM_INTERVAL = Duration.ofSeconds(30);

  private final Archive archive;
  private final Output output;
  private final FollowMetrics metrics;

  private long quietUntilNanos = System.nanoTime();

  private record Saved(String event, long order, String time, long rows, long bytes) {}

  private record Position(String event, long order) {}

  SaveLog(Archive archive, Output output, FollowMetrics metrics) {
    this.archive = archive;
    this.output = output;
    this.metrics = metrics;
  }

  static void print(BaseManifest base, Archive archive, Output output) {
    String time = Output.time(base.name().timeMillis());
    output.result(
        new Saved("saved", base.name().order(), time, base.rows(), base.bytes()),
        () ->
            "saved order ID %,d (%s) in %s: %s, %s"
                .formatted(
                    base.name().order(),
                    time,
                    archive,
                    Output.count(base.rows(), "row"),
                    Output.size(base.bytes())));
  }

  @Override
  public synchronized void following(long order) {
    quietUntilNanos = System.nanoTime();
    output.result(
        new Position("following", order),
        () -> "following the journal after order ID %,d".formatted(order));
  }

  void stopped(long order) {
    output.result(
        new Position("stopped", order),
        () ->
            """
            stopped at order ID %,d; the store keeps later changes for the next run
            if there will be none: ordinal journal release backup/%s\
            """
                .formatted(order, archive.id()));
  }

  @Override
  public void reached(JournalHead head) {
    metrics.reached(head);
  }

  @Override
  public void saved(BaseManifest base) {
    metrics.saved();
    print(base, archive, output);
  }

  @Override
  public void pruned(Pruning pruning) {
    PruneVerb.print(pruning, false, output);
  }

  @Override
  public void measured(long objects, long bytes, int problems) {
    metrics.measured(objects, bytes, problems);
  }

  @Override
  public synchronized void retrying(String message) {
    metrics.failed();
    if (System.nanoTime() - quietUntilNanos >= 0) {
      quietUntilNanos = System.nanoTime() + PROBLEM_INTERVAL.toNanos();
      output.note("will retry: " + message);
    }
  }

  @Override
  public void gap(String message) {
    metrics.gap();
    warn(message);
  }

  @Override
  public void warn(String message) {
    output.note("warning: " + message);
  }

  @Override
  public void progress(String text) {
    output.progress(text);
  }
}
