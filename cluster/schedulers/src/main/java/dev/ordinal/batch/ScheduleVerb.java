package dev.ordinal.batch;

import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.remote.VerbContext;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch schedule}. */
@Command(
    name = "schedule",
    description =
        "Creates or changes a schedule, which submits a job named JOB-DATE-TIME at each time.")
final class ScheduleVerb extends JobVerb {
  @Option(
      names = "--cron",
      required = true,
      paramLabel = "EXPRESSION",
      description = "Minute, hour, day, month and weekday, such as '30 2 * * MON-FRI'.")
  private String cron = "";

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "Such as Europe/Berlin (default: ${DEFAULT-VALUE}).")
  private String timeZone = "UTC";

  @Option(
      names = "--missed",
      paramLabel = "latest|all|skip",
      description = "Which missed runs start late: the latest, all or none. Default: latest.")
  private Schedule.Missed missed = Schedule.Missed.LATEST;

  @Option(
      names = "--overlap",
      paramLabel = "skip|wait|allow|replace",
      description = "What to do if a run is due while the previous one is active. Default: skip.")
  private Schedule.Overlap overlap = Schedule.Overlap.SKIP;

  @Mixin private JobArguments job = new JobArguments();

  @Override
  int run(Jobs jobs, VerbContext context) {
    Schedule schedule =
        new Schedules(jobs)
            .put(
                job.name(),
                new Schedule.Timing(cron, timeZone, missed, overlap),
                job.request(writableCluster(jobs), List.of(), List.of()));
    out()
        .printf(
            "scheduled %s, next at %s%n",
            schedule.name(), SchedulesVerb.time(schedule, schedule.next()));
    return 0;
  }
}
