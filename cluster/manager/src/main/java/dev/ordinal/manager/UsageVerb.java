package dev.ordinal.manager;

import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.manager.usage.UsageLedger;
import dev.ordinal.manager.usage.UsageReport;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster usage}. */
@Command(
    name = "usage",
    sortOptions = false,
    description = "Shows the CPU, memory and GPU hours, the waits and the lost work of each share.")
final class UsageVerb extends Verb {
  enum Grouping {
    SHARE,
    DAY
  }

  enum Format {
    TABLE,
    JSON,
    CSV
  }

  @Within(min = 1, max = UsageLedger.DAYS_MAX)
  @Option(
      names = "--since",
      converter = Grammar.Days.class,
      paramLabel = "DAYS",
      defaultValue = "7d",
      description = "Whole days in UTC, today included (default: ${DEFAULT-VALUE}).")
  private int days;

  @Option(
      names = "--by",
      paramLabel = "share|day",
      description = "One row for each share, or for each day and share. Default: share.")
  private Grouping by = Grouping.SHARE;

  @Option(
      names = "--format",
      paramLabel = "table|json|csv",
      description = "The form of the output. Default: table.")
  private Format format = Format.TABLE;

  @Mixin private JsonOption json = new JsonOption();
  @Mixin private ManagerOptions manager = new ManagerOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (json.isOn() && format == Format.CSV) {
      throw usage("give --json or --format csv, not both");
    }
    try (RemoteCluster cluster = manager.connect()) {
      UsageReport report =
          cluster.call(
              UsageReport.OPERATION,
              new UsageReport.Query(cluster.name(), days),
              UsageReport.class);
      UsageText text = new UsageText(report, by == Grouping.DAY);
      if (json.isOn()) {
        text.objects().forEach(json::print);
        return 0;
      }
      out()
          .println(
              switch (format) {
                case TABLE -> text.table();
                case JSON -> text.json();
                case CSV -> text.csv();
              });
      return 0;
    }
  }
}
