package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.inspect.ShareReport;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster shares}. */
@Command(
    name = "shares",
    description = "Shows what each share is guaranteed, uses and borrows, and who preempted whom.")
final class SharesVerb extends Verb {
  @Within(min = 0)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most preempted tasks to print" + Extent.LIMIT_HELP)
  private int limit = 10;

  @Mixin private ManagerOptions manager = new ManagerOptions();

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws InterruptedException {
    try (RemoteCluster cluster = manager.connect()) {
      Extent extent = Extent.of(json.isOn());
      long most = extent.limit(spec(), "--limit", limit);
      ShareReport.Query query =
          new ShareReport.Query(
              cluster.name(), extent == Extent.WHOLE || most > ShareReport.PREEMPTIONS_MAX);
      ShareReport report =
          limited(cluster.call(ShareReport.OPERATION, query, ShareReport.class), most);
      if (json.isOn()) {
        json.print(report);
        return 0;
      }
      out().println(shares(report).text());
      out().printf("%nPreemption is %s.%n", report.preemption() ? "on" : "off");
      printCapacity(report);
      if (!report.supported()) {
        out().println("A manager is too old for this release. See 'ordinal cluster versions'.");
      }
      report
          .paused()
          .forEach(
              name -> out().println(Printable.line(WaitWords.line(new WaitReason.Paused(name)))));
      if (!report.reservations().isEmpty()) {
        printReservations(report);
      }
      if (!report.preemptions().isEmpty()) {
        out().printf("%n%s%n", victims(report).text());
      }
      return 0;
    }
  }

  private static ShareReport limited(ShareReport all, long most) {
    return new ShareReport(
        all.preemption(),
        all.supported(),
        all.paused(),
        all.capacity(),
        all.shares(),
        all.preemptions().stream().limit(most).toList(),
        all.reservations(),
        all.reservationCount());
  }

  private void printCapacity(ShareReport report) {
    List<Resources> guarantees =
        report.shares().stream().map(ShareReport.Share::guarantee).toList();
    if (!guarantees.stream().allMatch(Resources.NONE::equals)) {
      out().printf("Capacity of the cluster: %s.%n", QuotaVerb.words(report.capacity(), 0));
      QuotaVerb.excess(guarantees.stream(), report.capacity()).ifPresent(out()::println);
    }
  }

  private void printReservations(ShareReport report) {
    Table table = new Table("reserved for", "purpose", "amount", "since");
    for (ShareReport.Reserved each : report.reservations()) {
      table.row(
          each.owner(),
          each.purpose().name().toLowerCase(Locale.ROOT),
          QuotaVerb.words(each.amount(), 0),
          Instant.ofEpochMilli(each.since().millis()).truncatedTo(ChronoUnit.SECONDS));
    }
    out().printf("%n%s%n", table.text());
    if (report.reservationCount() > report.reservations().size()) {
      out()
          .printf(
              "These are the first %d of %d reservations.%n",
              report.reservations().size(), report.reservationCount());
    }
  }

  private static Table shares(ShareReport report) {
    Table table =
        new Table("share", "tasks", "resource", "guarantee", "ceiling", "used", "borrowed");
    for (ShareReport.Share share : report.shares()) {
      for (Resources.Kind kind : Resources.Kind.values()) {
        boolean hasCeiling = share.ceiling().get(kind) < Resources.NO_LIMIT;
        if (kind != Resources.Kind.GPU
            || hasCeiling
            || report.capacity().plus(share.guarantee()).gpuMilli() > 0) {
          table.row(
              share.name(),
              share.tasks(),
              kind.word(),
              kind.number(share.guarantee().get(kind)),
              hasCeiling ? kind.number(share.ceiling().get(kind)) : "-",
              kind.number(share.used().get(kind)),
              kind.number(share.borrowed().get(kind)));
        }
      }
    }
    return table;
  }

  private static Table victims(ShareReport report) {
    Table table =
        new Table(
            "preempted",
            "task",
            "group",
            "share",
            "precedence",
            "by",
            "its share",
            "its precedence");
    report
        .preemptions()
        .forEach(each ->
            table.row(
                Instant.ofEpochMilli(each.at().millis()).truncatedTo(ChronoUnit.SECONDS),
                IdCell.of(each.task()),
                each.group(),
                each.share(),
                each.precedence(),
                each.by().group(),
                each.by().share(),
                each.by().precedence()));
    return table;
  }
}
