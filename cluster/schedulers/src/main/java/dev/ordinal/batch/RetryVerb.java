package dev.ordinal.batch;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.remote.VerbContext;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch retry}. */
@Command(name = "retry", description = "Reruns the unsuccessful tasks of jobs that have ended.")
final class RetryVerb extends JobVerb {
  @Parameters(
      paramLabel = "JOB",
      arity = "1..*",
      description = "Their names, each after its dependencies.")
  private List<String> names = List.of();

  @Override
  int run(Jobs jobs, VerbContext context) {
    for (int index = 0; index < names.size(); index++) {
      String name = names.get(index);
      try {
        JobState _ = named(jobs, jobs.store().current(), name);
        int tasks = new JobChanges(jobs).retry(name);
        out().printf("retrying %s of %s%n", Phrases.count(tasks, "task"), name);
      } catch (EcsException refusal) {
        if (index + 1 < names.size()) {
          err().println("not tried: " + Phrases.some(names.subList(index + 1, names.size())));
        }
        throw refusal;
      }
    }
    return 0;
  }
}
