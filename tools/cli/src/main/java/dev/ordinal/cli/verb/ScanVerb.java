package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal scan}: a range of keys at one order ID. */
@Command(name = "scan", description = "Lists the keys of a range in order, all at one order ID.")
public final class ScanVerb extends StoreVerb {
  /** The number of rows that determine the column widths. */
  private static final int ROWS_A_PART = 1_000;

  @Mixin private ReadOptions reading = new ReadOptions();

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description = "Only keys that start with this.")
  private @Nullable String prefix;

  @Within(min = 1)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most rows to show" + Extent.LIMIT_HELP)
  private long limit = 1000;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "START",
      description = "The first key, inclusive.")
  private @Nullable String start;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "END",
      description = "The end of the range, exclusive.")
  private @Nullable String end;

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    Snapshot snapshot = client.snapshot(reading.consistency());
    long order = snapshot.order().value();
    long most = Extent.of(out.isJson()).limit(spec(), "--limit", limit);
    try (Stream<Row> found = snapshot.scan(range())) {
      Iterator<Row> rows = found.iterator();
      if (out.isJson()) {
        printJson(order, rows, most, out);
      } else if (printTable(rows, most, out)) {
        store.say("there is more after %,d rows; raise --limit or give START".formatted(limit));
      }
    }
    return ExitCode.OK;
  }

  /** Streams one JSON object row by row, because it may not fit into memory. */
  private static void printJson(long order, Iterator<Row> rows, long most, Printer out) {
    out.write("{\"order\":" + order + ",\"rows\":[");
    for (long count = 0; count < most && out.isRead() && rows.hasNext(); count++) {
      out.write((count == 0 ? "" : ",") + Printer.json(Shown.Entry.of(rows.next())));
    }
    out.print("],\"more\":" + (out.isRead() && rows.hasNext()) + "}");
  }

  /** Returns whether there is more. */
  private static boolean printTable(Iterator<Row> rows, long most, Printer out) {
    if (!rows.hasNext()) {
      out.print(GetVerb.NOTHING);
      return false;
    }
    Table table = GetVerb.table();
    for (long count = 0; count < most && out.isRead() && rows.hasNext(); count++) {
      GetVerb.add(rows.next(), table);
      if (table.size() == ROWS_A_PART) {
        out.print(table.text());
      }
    }
    if (table.size() > 0) {
      out.print(table.text());
    }
    return out.isRead() && rows.hasNext();
  }

  private KeyRange range() {
    if (prefix != null) {
      if (start != null) {
        throw usage("give --prefix or START, not both");
      }
      return RowComparison.under(prefix);
    }
    if (start == null) {
      return KeyRange.all();
    }
    return end == null
        ? KeyRange.from(Key.of(start))
        : KeyRange.between(Key.of(start), Key.of(end));
  }
}
