package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.print.Stored;
import dev.ordinal.cli.undo.ExpiringKeys;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.HistoryHold;
import dev.ordinal.cli.undo.KeyContent;
import dev.ordinal.cli.undo.LiveRows;
import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.cli.undo.RowBatches;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.admin.LeaseTrace;
import dev.ordinal.terminal.MomentArgument;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal export}: the keys under a prefix, as JSON lines. */
@Command(
    name = "export",
    description =
        "Prints the keys under a prefix as JSON lines, all at one order ID. 'import' reads them.")
public final class ExportVerb extends StoreVerb {
  @Mixin private PastOptions past = new PastOptions();

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      defaultValue = "latest",
      converter = MomentArgument.Converter.class,
      description = "The moment to export: " + MomentArgument.FORMS + ". Default: latest.")
  private MomentArgument moment = new MomentArgument.Latest();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Only keys that start with this. Default: all keys but the access rules.")
  private String prefix = "";

  private final NamedKeys leftOut = new NamedKeys();
  private final NamedKeys withoutTime = new NamedKeys();
  private final NamedKeys withoutClaims = new NamedKeys();
  private final NamedKeys untraced = new NamedKeys();
  private final NamedKeys dependent = new NamedKeys();

  private record Line(
      @JsonUnwrapped Shown.Entry row,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean expires,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long ttlMillis) {}

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    RowProgress exported = new RowProgress("keys exported", store::say);
    try (PastRows rows = past.open(moment, client, store);
        HistoryHold _ =
            past.isBackup() ? null : new HistoryHold(client, "export", rows.moment().order())) {
      ExpiringKeys locks = new ExpiringKeys(store::say);
      locks.ifAllowed(
          "elections are exported like other keys: finding them needs 'read' on ordinal/campaign/",
          () -> locks.addElections(rows));
      RowBatches<Row> batches = new RowBatches<>(batch -> print(batch, rows, out, exported));
      rows.scan(
          prefix,
          row -> {
            if (GuardedWriter.isInternal(row.key())) {
              return;
            }
            if (locks.contains(row)) {
              leftOut.add(row.key());
            } else {
              batches.add(row, row.key(), KeyContent.of(row));
            }
          });
      batches.flush();
      out.flush();
      report();
      store.say(
          "exported %,d %s at %s"
              .formatted(
                  exported.count(),
                  exported.count() == 1 ? "key" : "keys",
                  Moments.text(rows.moment())));
    }
    return untraced.count() == 0 ? ExitCode.OK : ExitCode.REFUSED;
  }

  private void print(List<Row> batch, PastRows rows, Printer out, RowProgress exported) {
    Function<Key, LeaseTrace> traces =
        rows.traces(
            batch.stream()
                .filter(each -> KeyContent.needsTrace(KeyContent.of(each)))
                .map(each -> each.key())
                .toList());
    for (Row each : batch) {
      LeaseTrace trace = traces.apply(each.key());
      if (each.content() instanceof Counter && trace.claimed().isEmpty()) {
        untraced.add(each.key());
      } else {
        out.writeLine(Printer.json(line(each, trace)));
        exported.run();
      }
    }
  }

  private Line line(Row row, LeaseTrace trace) {
    KeyRange range = RowComparison.under(prefix);
    if (!row.allocations().stream()
        .allMatch(each -> each.kind() == Allocation.Kind.NAME || range.contains(each.pool()))) {
      dependent.add(row.key());
    }
    boolean expires = row.lease().isPresent() || row.hasTimeToLive();
    if (expires && trace.remainingMillis().isEmpty()) {
      withoutTime.add(row.key());
    }
    Stored stored = Stored.of(row);
    if (row.content() instanceof Counter counter && trace.claimed().orElse(0) != 0) {
      withoutClaims.add(row.key());
      stored = Stored.of(LiveRows.unclaimed(counter, trace.claimed().getAsLong()));
    }
    return new Line(
        Shown.Entry.of(row.key(), stored, row.modifiedAt().value()),
        expires || trace.remainingMillis().isPresent(),
        trace.remainingMillis().orElse(0));
  }

  private void report() {
    leftOut.report(store::say, "left out, because they are locks or elections: ", "");
    withoutTime.report(
        store::say, "an import needs --ttl, because the time of these keys is unknown: ", "");
    withoutClaims.report(store::say, "these counters are exported without their claims: ", "");
    dependent.report(store::say, "an import of these keys needs pools outside the prefix: ", "");
    untraced.report(
        store::say,
        "the export lacks these counters, because the store cannot tell their claims: ",
        "; choose a moment since its upgrade to 0.10, or a backup with --from");
  }
}
