package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.terminal.Within;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal watch}: changes as they commit. */
@Command(name = "watch", description = "Prints each change under some prefixes as it commits.")
public final class WatchVerb extends StoreVerb {
  @Within(min = 0)
  @Option(
      names = "--after",
      paramLabel = "ORDER",
      description = "Start with the change after this order ID. Default: from now on.")
  private @Nullable Long after;

  @Within(min = 0)
  @Option(
      names = "--count",
      paramLabel = "N",
      description = "End after this many transactions. Default: never.")
  private @Nullable Long count;

  @Parameters(
      paramLabel = "PREFIX",
      arity = "0..*",
      description = "The prefixes to watch. Default: all keys.")
  private List<String> prefixes = List.of();

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws InterruptedException {
    Snapshot start =
        client.snapshot(
            after == null ? Consistency.linearizable() : Consistency.at(OrderId.of(after)));
    long countMax = count == null ? Long.MAX_VALUE : count;
    RecordLines lines =
        new RecordLines(out, store::say, RecordLines::changes, countMax, RecordLines.FOR_EVER);
    boolean first = true;
    while (!follow(lines, client, start, first)) {
      start = showState(client, out);
      first = false;
    }
    return ExitCode.OK;
  }

  /**
   * Returns false if the next records are no longer retained, or the store has a new history.
   * Throws if --after named them.
   */
  private boolean follow(RecordLines lines, OrdinalClient client, Snapshot start, boolean first)
      throws InterruptedException {
    try {
      lines.follow(client, start.history(), start.order(), prefixes);
      return true;
    } catch (OrdinalException trimmed) {
      if (trimmed.retained().isEmpty() || (first && lines.isUntouched() && after != null)) {
        throw trimmed;
      }
      store.say(trimmed.getMessage() + "; printing the current rows, and then their changes");
      return false;
    }
  }

  /** Prints all rows under the prefixes, and returns their snapshot. */
  private Snapshot showState(OrdinalClient client, Printer out) {
    Snapshot snapshot = client.snapshot(Consistency.linearizable());
    List<KeyRange> ranges =
        prefixes.isEmpty()
            ? List.of(KeyRange.all())
            : prefixes.stream().map(RowComparison::under).toList();
    for (KeyRange range : ranges) {
      try (Stream<Row> rows = snapshot.scan(range)) {
        rows.takeWhile(_ -> out.isRead())
            .forEach(row -> out.print(Shown.Entry.of(row), () -> RecordLines.line(row)));
      }
    }
    return snapshot;
  }
}
