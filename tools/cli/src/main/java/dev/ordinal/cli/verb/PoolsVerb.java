package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.terminal.Table;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal pools}: the resource pools under a prefix, or their allocations. */
@Command(name = "pools", description = "Shows the use, capacity and allocations of resource pools.")
public final class PoolsVerb extends StoreVerb {
  /** The number of lines that determine the column widths. */
  private static final int LINES_A_PART = 1_000;

  @Option(
      names = "--allocations",
      description = "List each allocation, with the row that holds it.")
  private boolean listsAllocations;

  @Option(
      names = "--rows",
      paramLabel = "PREFIX",
      description =
          "With --allocations: only rows under PREFIX. Use it if you may not read all keys.")
  private @Nullable String rows;

  @Parameters(paramLabel = "PREFIX", description = "The start of the pools' keys; '' is all keys.")
  private String prefix = "";

  private long found;

  /** The JSON form of an allocation. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Held(
      Shown.Bytes pool, Shown.Bytes row, Map<String, Long> amounts, @Nullable String kind) {}

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    if (rows != null && !listsAllocations) {
      throw usage("--rows needs --allocations");
    }
    Table table =
        listsAllocations
            ? new Table("POOL", "ROW", "AMOUNTS")
            : new Table(
                "POOL",
                "STATE",
                "ALLOCATIONS",
                "DIMENSION",
                "USED",
                "RESERVED",
                "CAPACITY",
                "LABELS");
    try (Stream<Row> scanned = client.snapshot().scan(RowComparison.under(prefix))) {
      Stream<Row> pools = scanned.filter(Row::isPool);
      if (listsAllocations) {
        pools
            .filter(row -> row.pool().allocations() > 0)
            .forEach(row -> printHolders(client, row.key(), table, out));
      } else {
        pools.forEach(row -> printPool(row, table, out));
      }
    }
    if (table.size() > 0) {
      out.writeLine(table.text());
    }
    out.flush();
    if (found == 0) {
      store.say(listsAllocations ? "no allocations found" : "no pools found");
    }
    return ExitCode.OK;
  }

  private void printPool(Row row, Table table, Printer out) {
    found++;
    if (out.isJson()) {
      out.writeLine(Printer.json(Shown.Entry.of(row)));
      return;
    }
    Pool pool = row.pool();
    String labels =
        pool.labels().entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining(","));
    if (pool.dimensions().isEmpty()) {
      table.row(row.key(), state(pool), pool.allocations(), "-", "-", "-", "-", labels);
    }
    for (String name : pool.dimensions()) {
      long reserved = pool.reserved().get(name);
      table.row(
          row.key(),
          state(pool),
          pool.allocations(),
          name,
          pool.used().get(name) - reserved,
          reserved,
          pool.capacity().get(name),
          labels);
      labels = ""; // Only a pool's first line has them.
    }
    printIfFull(table, out);
  }

  private static String state(Pool pool) {
    if (pool.isName()) {
      return "name";
    }
    return (pool.isClosed() ? "closed" : "open") + (pool.isOvercommitted() ? ",overcommitted" : "");
  }

  private void printHolders(OrdinalClient client, Key pool, Table table, Printer out) {
    KeyRange range = rows == null ? KeyRange.all() : RowComparison.under(rows);
    try (Stream<Row> holders = client.holders(pool, range)) {
      holders.forEach(row ->
          row.allocations().stream()
              .filter(each -> each.pool().equals(pool))
              .forEach(each -> printAllocation(row.key(), each, table, out)));
    }
  }

  private void printAllocation(Key row, Allocation held, Table table, Printer out) {
    found++;
    Key pool = held.pool();
    String kind = Shown.field(held.kind());
    if (out.isJson()) {
      Shown.Bytes key = Shown.Bytes.of(pool.toBytes());
      out.writeLine(
          Printer.json(new Held(key, Shown.Bytes.of(row.toBytes()), held.amounts().toMap(), kind)));
    } else {
      String amounts = held.amounts() + (kind == null ? "" : " (" + kind + ")");
      printIfFull(table.row(pool, row, amounts.strip()), out);
    }
  }

  private static void printIfFull(Table table, Printer out) {
    if (table.size() >= LINES_A_PART) {
      out.writeLine(table.text());
    }
  }
}
