package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch submit-file}. */
@Command(
    name = "submit-file",
    description =
        "Adds the jobs of a file to the queue, in the file's order. It checks all of"
            + " them first, and skips those that were submitted before.")
final class SubmitFileVerb extends JobVerb {
  @Parameters(
      paramLabel = "FILE",
      description =
          "JSON objects, one a line or as one array; - is standard input. The fields are name,"
              + " definition, command, gpuModels, and the other options of submit in camel case.")
  private String file = "";

  @Option(names = "--dry-run", description = "Only check the jobs.")
  private boolean dryRun;

  @Option(names = "--rerun", description = "Replace the jobs that have ended, and run them again.")
  private boolean rerun;

  @Override
  protected Optional<String> inputFile() {
    return Optional.of(file);
  }

  @Override
  int run(Jobs jobs, VerbContext context) throws IOException {
    SequencedMap<String, JobRequest> requests =
        JobFile.read(
            file.equals("-") ? "standard input" : file, context.input(), writableCluster(jobs));
    BulkSubmission checked = new BulkSubmission(jobs, requests, rerun);
    if (!dryRun) {
      jobs.submitAll(checked.prepare(), progress("submitted"));
    }
    List<Job> fresh = checked.fresh();
    int known = requests.size() - fresh.size();
    out()
        .printf(
            "%s %s, %s%s%n",
            dryRun ? "would submit" : "submitted",
            Phrases.count(fresh.size(), "job"),
            Phrases.count(fresh.stream().mapToLong(job -> job.request().count()).sum(), "task"),
            known == 0
                ? ""
                : "; %s had been submitted before".formatted(Phrases.count(known, "job")));
    new CustomSchedulers(jobs.store().latest(), writableCluster(jobs))
        .warnings(fresh)
        .forEach(err()::println);
    if (!rerun && !checked.ended().isEmpty()) {
      err()
          .printf(
              "Skipped what has ended already, such as %s (%s). --rerun runs it again.%n",
              checked.ended().getFirst().job().name(),
              Lines.summary(checked.ended().stream().map(JobState::status).toList()));
    }
    return 0;
  }
}
