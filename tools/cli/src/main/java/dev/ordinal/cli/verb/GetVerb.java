package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Value;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Table;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal get}: some keys at one order ID. */
@Command(name = "get", description = "Shows what keys hold, all at one order ID.")
public final class GetVerb extends StoreVerb {
  static final String NOTHING = "nothing found";

  @Mixin private ReadOptions reading = new ReadOptions();

  @Option(
      names = "--raw",
      description = "Print only the bytes of the value, with nothing added. Takes one KEY.")
  private boolean raw;

  @Parameters(paramLabel = "KEY", arity = "1..*", description = "The keys to read.")
  private List<String> keys = List.of();

  private record Result(long order, List<Shown.Entry> rows, List<String> missing) {}

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    if (raw && (keys.size() > 1 || out.isJson())) {
      throw usage("--raw prints the value of one KEY, without --json");
    }
    Snapshot snapshot = client.snapshot(reading.consistency());
    Map<Key, Row> rows = snapshot.getAll(keys.stream().map(Key::of).toList());
    List<String> missing = keys.stream().filter(key -> !rows.containsKey(Key.of(key))).toList();
    if (raw) {
      rows.values().forEach(row -> out.write(bytes(row.content())));
    } else {
      out.print(
          new Result(
              snapshot.order().value(),
              rows.values().stream().map(Shown.Entry::of).toList(),
              missing),
          () -> text(rows.values()));
    }
    if (!missing.isEmpty()) {
      store.say(
          "does not exist at order ID %s: %s"
              .formatted(snapshot.order(), missing.stream().map(Printable::of).toList()));
      return ExitCode.NOT_FOUND;
    }
    return ExitCode.OK;
  }

  private static byte[] bytes(Content content) {
    return switch (content) {
      case Value value -> value.toBytes();
      case Counter counter -> Long.toString(counter.value()).getBytes(StandardCharsets.US_ASCII);
    };
  }

  private static String text(Collection<Row> rows) {
    Table table = table();
    rows.forEach(row -> add(row, table));
    return rows.isEmpty() ? NOTHING : table.text();
  }

  static Table table() {
    return new Table("KEY", "VALUE", "CHANGED AT");
  }

  static void add(Row row, Table table) {
    table.row(row.key(), Shown.text(row), row.modifiedAt().value());
  }
}
