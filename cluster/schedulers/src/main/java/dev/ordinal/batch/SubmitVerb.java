package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch submit}. */
@Command(
    name = "submit",
    description =
        "Adds a job to the queue of a cluster. Each task finds its number, from 0, in the"
            + " variable ORDINAL_TASK.")
final class SubmitVerb extends JobVerb {
  @Mixin private JobArguments job = new JobArguments();

  @Option(
      names = "--after",
      paramLabel = "JOB",
      split = ",",
      description = "Start when these jobs have succeeded, and fail if one does not.")
  private List<String> after = new ArrayList<>();

  @Option(
      names = "--after-each",
      paramLabel = "JOB",
      split = ",",
      description =
          "The same for each task of an array, and the task with its number in these jobs.")
  private List<String> afterEach = new ArrayList<>();

  @Option(names = "--dry-run", description = "Only show what the job would get now.")
  private boolean dryRun;

  @Override
  int run(Jobs jobs, VerbContext context) {
    JobRequest request = job.request(writableCluster(jobs), after, afterEach);
    if (dryRun) {
      Forecast forecast =
          new Jobs(context.mirror().get(), jobs.clock(), jobs.rights()).tryOut(job.name(), request);
      out()
          .printf(
              "at order ID %d: %s%n",
              forecast.order(),
              forecast
                  .turn(job.name())
                  .map(Lines::of)
                  .orElseGet(() -> withoutTurn(jobs.store().latest(), request)));
      return 0;
    }
    Job submitted = jobs.submit(job.name(), request);
    out().printf("submitted %s, %s%n", job.name(), Phrases.count(request.count(), "task"));
    new CustomSchedulers(jobs.store().latest(), request.cluster())
        .warnings(List.of(submitted))
        .forEach(err()::println);
    JobDiagnosis.whyItNeverFits(jobs.store().latest(), JobState.of(submitted))
        .ifPresent(why -> err().println(Printable.line(why)));
    return 0;
  }

  private static String withoutTurn(Catalog seen, JobRequest request) {
    String scheduler = Queue.of(seen, request.cluster()).customSchedulerOf(request);
    return scheduler == null
        ? "It starts after its dependencies."
        : "Its scheduler %s decides when it starts.".formatted(scheduler);
  }
}
