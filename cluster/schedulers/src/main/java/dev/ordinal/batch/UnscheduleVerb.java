package dev.ordinal.batch;

import dev.ordinal.manager.remote.VerbContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch unschedule}. */
@Command(name = "unschedule", description = "Deletes a schedule. Its jobs go on.")
final class UnscheduleVerb extends JobVerb {
  @Parameters(paramLabel = "SCHEDULE", description = "Its name.")
  private String name = "";

  @Override
  int run(Jobs jobs, VerbContext context) {
    requireNamed(name, Schedules.known(jobs.store().current(), name).job().cluster());
    out().printf("deleted schedule %s%n", new Schedules(jobs).delete(name).name());
    return 0;
  }
}
