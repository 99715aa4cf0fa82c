package dev.ordinal.manager;

import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.manager.usage.UsageLedger;
import dev.ordinal.manager.usage.UsageReport;
import dev.ordinal.terminal.Verb;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster usage}. */
@Command(
    name = "usage",
    sortOptions = false,
    description = "Shows the CPU, memory and GPU hours, the waits and the lost work of each share.")
final class UsageVerb extends Verb {
  private static final Pattern DAYS = Pattern.compile("(\\d{1,9})[dD]?");

  enum Grouping {
    SHARE,
    DAY
  }

  enum Format {
    TABLE,
    JSON,
    CSV
  }

  @Option(
      names = "--since",
      paramLabel = "DAYS",
      defaultValue = "7d",
      description = "Whole days in UTC, today included (default: ${DEFAULT-VALUE}).")
  private String since = "";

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

  @Mixin private ManagerOptions manager = new ManagerOptions();

  @Override
  public Integer call() throws InterruptedException {
    Matcher number = DAYS.matcher(since);
    int days = number.matches() ? Integer.parseInt(number.group(1)) : 0;
    if (days < 1 || days > UsageLedger.DAYS_MAX) {
      throw usage(
          "--since takes whole days from 1d to %dd, not '%s'"
              .formatted(UsageLedger.DAYS_MAX, since));
    }
    try (RemoteCluster cluster = manager.connect()) {
      UsageReport report =
          cluster.call(
              UsageReport.OPERATION,
              new UsageReport.Query(cluster.name(), days),
              UsageReport.class);
      UsageText text = new UsageText(report, by == Grouping.DAY);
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
