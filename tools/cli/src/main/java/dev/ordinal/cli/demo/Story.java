package dev.ordinal.cli.demo;

import dev.ordinal.terminal.Screen;
import java.util.Locale;

/** The demo's narrative for first-time users. Lines have at most 80 characters. */
final class Story {
  private Story() {}

  /** The opening: tasks, nodes, schedulers and replicas. */
  static String opening(int tasks, int nodes, int schedulers, int replicas) {
    return String.join(
        System.lineSeparator(),
        "%s %s CPU, memory and GPUs of %s."
            .formatted(count(tasks, "task"), tasks == 1 ? "wants" : "want", count(nodes, "node")),
        schedulers == 1
            ? "1 scheduler places them, without locks."
            : "%d schedulers place them at the same time. Each decides alone, without locks."
                .formatted(schedulers),
        "A store of %s refuses every placement that would overbook a node."
            .formatted(count(replicas, "replica")));
  }

  /** Says that {@code option} takes the demo off its usual path. */
  static String engine(String option) {
    return String.join(
        System.lineSeparator(),
        option + " needs the cluster manager.",
        "Its engine places the tasks, on counters instead of pools.");
  }

  /** The result in four lines, or the faults that were found. */
  static String ending(DemoReport report) {
    if (!report.verified()) {
      String indent = System.lineSeparator() + "  ";
      return Screen.alarm("NOT VERIFIED:" + indent + String.join(indent, report.faults()));
    }
    return String.join(
        System.lineSeparator(),
        String.format(
            Locale.ROOT,
            "%s placed %s in %.1f s, without a single lock.",
            count(report.schedulers().size(), "scheduler"),
            count(report.placed(), "task"),
            report.placingSeconds()),
        otherTimes(report),
        "The store refused %s, and no node was ever overbooked."
            .formatted(count(report.conflicts(), "placement")),
        report.unplaced() == 0 ? "Every task was placed." : waiting(report));
  }

  private static String waiting(DemoReport report) {
    String tasks = count(report.unplaced(), "task") + (report.unplaced() == 1 ? " waits" : " wait");
    Shortage shortage = report.shortage();
    return shortage == null
        ? tasks + " for a node."
        : "%s for a node. The scarcest resource is %s, with %d%% in use."
            .formatted(tasks, shortage.resource(), shortage.percent());
  }

  private static String otherTimes(DemoReport report) {
    String setUp =
        String.format(
            Locale.ROOT, "Setting up the store took another %.1f s", report.setUpSeconds());
    return report.electionSeconds() == 0
        ? setUp + "."
        : String.format(
            Locale.ROOT, "%s, and the election %.1f s.", setUp, report.electionSeconds());
  }

  private static String count(long number, String thing) {
    return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
  }
}
