package dev.ordinal.batch;

import dev.ordinal.manager.remote.VerbContext;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch cancel}. */
@Command(name = "cancel", description = "Cancels a job and stops its tasks.")
final class CancelVerb extends JobVerb {
  @Parameters(paramLabel = "JOB", description = "Its name.")
  private String name = "";

  @Override
  int run(Jobs jobs, VerbContext context) {
    jobs.cancelAll(List.of(named(jobs, jobs.store().current(), name)), Jobs.Progress.NONE);
    out().println(Lines.of(jobs.job(name), Optional.empty()));
    return 0;
  }
}
