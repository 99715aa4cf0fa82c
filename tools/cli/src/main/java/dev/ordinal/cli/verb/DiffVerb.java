package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.HistoryHold;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.terminal.MomentArgument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordinal diff}: what changed between two moments. */
@Command(
    name = "diff",
    description = {
      "Shows the keys that differ between two moments: - as they were at A, + as at B.",
      "A moment is " + MomentArgument.FORMS + "."
    })
public final class DiffVerb extends StoreVerb {
  @Mixin private PastOptions past = new PastOptions();

  @Parameters(
      index = "0",
      paramLabel = "A",
      converter = MomentArgument.Converter.class,
      description = "The first moment; with --from, one of the backup.")
  private MomentArgument first = new MomentArgument.Latest();

  @Parameters(
      index = "1",
      paramLabel = "B",
      converter = MomentArgument.Converter.class,
      description = "The second moment, in the store.")
  private MomentArgument second = new MomentArgument.Latest();

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Only keys that start with this. Default: all keys.")
  private String prefix = "";

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    try (PastRows before = past.open(first, client, store)) {
      StoreMoment after = Moments.find(second, client);
      store.say("from %s to %s".formatted(Moments.text(before.moment()), Moments.text(after)));
      boolean holdsFirst = !past.isBackup() && before.moment().order().isBefore(after.order());
      OrderId oldest = holdsFirst ? before.moment().order() : after.order();
      DifferenceLines lines = new DifferenceLines(out);
      try (HistoryHold _ = new HistoryHold(client, "diff", oldest)) {
        Snapshot rows = client.snapshot(Consistency.at(after.order()));
        var _ = PastOptions.isSameHistory(before, rows, store);
        RowProgress compared = new RowProgress("keys compared", store::say);
        RowComparison.compare(
            before,
            rows,
            prefix,
            (_, _) -> compared.run(),
            change -> {
              if (!change.isOnlyOtherTimeToLive()) {
                lines.accept(change);
              }
            });
      }
      store.say(lines.finish().toString());
    }
    return ExitCode.OK;
  }
}
