package dev.ordinal.batch;

import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch explain}. */
@Command(
    name = "explain",
    description = "Shows what a job gets now, and why the instances cannot run its next task.")
final class ExplainVerb extends JobVerb {
  @Parameters(paramLabel = "JOB", description = "Its name.")
  private String name = "";

  @Override
  int run(Jobs jobs, VerbContext context) {
    Catalog seen = context.mirror().get().current();
    JobState job = named(jobs, seen, name);
    String cluster = job.job().request().cluster();
    JobDiagnosis.warnings(seen, cluster, List.of(job)).forEach(err()::println);
    Forecast forecast = Forecast.of(seen, cluster, jobs.now());
    out().println(Lines.of(job, Optional.empty()));
    CustomSchedulers.explain(seen, job)
        .ifPresent(why -> {
          out().println(why);
          JobDiagnosis.whyItNeverFits(seen, job).map(Printable::line).ifPresent(out()::println);
        });
    forecast
        .turn(name)
        .ifPresent(turn -> {
          Lines.of(turn, WaitWords::sentences).forEach(out()::println);
          out()
              .printf(
                  "turn %d of %d at order ID %d%n",
                  forecast.position(name), forecast.turns().size(), forecast.order());
        });
    TaskSelection.sizeAdvice(seen, cluster, name).ifPresent(out()::println);
    return 0;
  }
}
