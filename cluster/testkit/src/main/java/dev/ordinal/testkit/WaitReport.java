package dev.ordinal.testkit;

import dev.ordinal.engine.provisioning.RequestQueue;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Submissions;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what has not started, for the report of a test that waited in vain. */
final class WaitReport {

  private static final int LINES_MAX = 10;

  private WaitReport() {}

  /** Lines to append to a message; empty if nothing waits. */
  static String describe(SimulatedCluster cluster) {
    Stream<String> wishes =
        cluster.schedulers().stream()
            .filter(each -> each.isRunning() && each.hasStarted())
            .flatMap(WaitReport::wishes)
            .distinct();
    Stream<String> queued = Submissions.paths(cluster.store().latest());
    return section("Wishes that wait", wishes.toList())
        + section("Tasks in queues, as CLUSTER/SCHEDULER/NAME", queued.toList())
        + section("Tasks of RunTask that wait", provisioning(cluster))
        + section(
            "Reservations",
            ReservationRows.in(cluster.store().latest(), cluster.name()).all().stream()
                .map(WaitReport::line)
                .toList());
  }

  private static List<String> provisioning(SimulatedCluster cluster) {
    Moment now = new Moment(cluster.now().toEpochMilli());
    return new RequestQueue(cluster.store().latest(), cluster.name())
        .forecast(now).entrySet().stream()
            .map(each -> each.getKey() + ": " + WaitWords.line(each.getValue().reason().get()))
            .toList();
  }

  private static Stream<String> wishes(SimulatedScheduler scheduler) {
    return scheduler.waiting().entrySet().stream()
        .map(wish -> "%s of %s: %s".formatted(wish.getKey(), scheduler, wish.getValue()));
  }

  private static String line(Reservation each) {
    return "%s of share %s: %s on %s"
        .formatted(each.owner(), each.entitlement().share(), each.purpose(), each.instances());
  }

  private static String section(String title, List<String> lines) {
    if (lines.isEmpty()) {
      return "";
    }
    String rest =
        lines.size() > LINES_MAX ? "\n  and %s more".formatted(lines.size() - LINES_MAX) : "";
    return lines.stream()
        .limit(LINES_MAX)
        .collect(Collectors.joining("\n  ", "\n" + title + ":\n  ", rest));
  }
}
