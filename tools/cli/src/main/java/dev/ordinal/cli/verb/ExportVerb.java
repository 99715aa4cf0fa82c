package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.undo.ExpiringKeys;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.HistoryHold;
import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.terminal.MomentArgument;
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

  private record Line(
      @JsonUnwrapped Shown.Entry row,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean expires) {}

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
      NamedKeys leftOut = new NamedKeys();
      NamedKeys expiring = new NamedKeys();
      NamedKeys dependent = new NamedKeys();
      KeyRange range = RowComparison.under(prefix);
      rows.scan(
          prefix,
          leased -> {
            Row row = leased.row();
            if (GuardedWriter.isInternal(row.key())) {
              return;
            }
            if (locks.contains(row)) {
              leftOut.add(row.key());
              return;
            }
            boolean expires = leased.lease() != LeasedRow.NO_LEASE;
            if (expires) {
              expiring.add(row.key());
            }
            if (!row.demands().stream()
                .allMatch(each -> each.isExclusive() || range.contains(each.pools().getFirst()))) {
              dependent.add(row.key());
            }
            out.writeLine(Printer.json(new Line(Shown.Entry.of(row), expires)));
            exported.run();
          });
      out.flush();
      leftOut.report(store::say, "left out, because they are locks or elections: ", "");
      expiring.report(store::say, "an import gives these expiring keys a new time to live: ", "");
      dependent.report(store::say, "an import of these keys needs pools outside the prefix: ", "");
      store.say(
          "exported %,d %s at %s, without leases, times to live and claims"
              .formatted(
                  exported.count(),
                  exported.count() == 1 ? "key" : "keys",
                  Moments.text(rows.moment())));
    }
    return ExitCode.OK;
  }
}
