package dev.ordinal.batch;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch retry}. */
@Command(
    name = "retry",
    description = "Runs the tasks of ended jobs again that have not succeeded.")
final class RetryVerb extends JobVerb {
  @Parameters(
      paramLabel = "JOB",
      arity = "1..*",
      description = "Their names, each after its dependencies.")
  private List<String> names = List.of();

  @Override
  int run(Jobs jobs, VerbContext context) {
    for (String name : names) {
      JobState _ = named(jobs, jobs.store().current(), name);
      out()
          .printf(
              "retrying %s of %s%n", Phrases.count(new JobChanges(jobs).retry(name), "task"), name);
    }
    return 0;
  }
}
