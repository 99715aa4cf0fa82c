package dev.ordinal.batch;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch schedules}. */
@Command(
    name = "schedules",
    description = "Lists the schedules of a cluster, or the last times of one.")
final class SchedulesVerb extends JobVerb {
  @Parameters(arity = "0..1", paramLabel = "SCHEDULE", description = "Its name.")
  private @Nullable String name;

  @Mixin private JsonOption json = new JsonOption();

  /** A schedule without its job. Only one that the caller has named has its latest outcomes. */
  private record Line(
      String name,
      @JsonUnwrapped Schedule.Timing timing,
      Moment next,
      long runs,
      long skips,
      @Nullable List<Schedule.Outcome> latest) {}

  @Override
  int run(Jobs jobs, VerbContext context) {
    Catalog seen = jobs.store().current();
    List<Schedule> shown =
        name == null
            ? Schedules.of(seen, seen.activeCluster(readableCluster(jobs)))
            : List.of(Schedules.known(seen, name));
    Table table =
        new Table("schedule", "cron", "zone", "missed", "overlap", "next", "runs", "skips");
    for (Schedule each : shown) {
      jobs.rights().require(ClusterRight.READ_CLUSTER, each.job().cluster());
      requireNamed(each.name(), each.job().cluster());
      Schedule.Timing timing = each.timing();
      table.row(
          each.name(),
          timing.cron(),
          timing.timeZone(),
          timing.missed().name().toLowerCase(Locale.ROOT),
          timing.overlap().name().toLowerCase(Locale.ROOT),
          time(each, each.next()),
          each.log().runs(),
          each.log().skips());
    }
    if (json.isOn()) {
      shown.stream().map(this::line).forEach(json::print);
      return 0;
    }
    out().println(table.text());
    if (name != null) {
      Schedule only = shown.getFirst();
      only.log()
          .latest()
          .forEach(outcome ->
              out().println(time(only, outcome.time()) + "  " + Printable.line(outcome.text())));
    }
    return 0;
  }

  private Line line(Schedule schedule) {
    Schedule.Log log = schedule.log();
    return new Line(
        schedule.name(),
        schedule.timing(),
        schedule.next(),
        log.runs(),
        log.skips(),
        name == null ? null : log.latest());
  }

  /** Returns a time in the zone of a schedule. */
  static String time(Schedule schedule, Moment time) {
    return Instant.ofEpochMilli(time.millis())
        .atZone(ZoneId.of(schedule.timing().timeZone()))
        .toOffsetDateTime()
        .toString();
  }
}
