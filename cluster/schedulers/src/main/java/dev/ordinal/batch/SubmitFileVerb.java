package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.diagnosis.Phrases;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch submit-file}. */
@Command(
    name = "submit-file",
    sortOptions = false,
    description =
        "Adds the jobs of a file to the queue, in the file's order. It checks all of"
            + " them first, and skips those that were submitted before.")
final class SubmitFileVerb implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE",
      description =
          "One JSON object for each job and line, or - for standard input. The fields are "
              + JobFile.FIELDS
              + ".")
  private String file = "";

  @Option(names = "--dry-run", description = "Only check the jobs.")
  private boolean dryRun;

  @Mixin private JobsAt at = new JobsAt();

  @Override
  public Integer call() throws IOException {
    SequencedMap<String, JobRequest> wishes;
    boolean isPiped = file.equals("-");
    try (InputStream in = isPiped ? System.in : new FileInputStream(file)) {
      wishes = JobFile.read(isPiped ? "standard input" : file, in, at.cluster());
    }
    return at.with(jobs -> {
      List<Job> fresh = jobs.prepare(wishes);
      if (!dryRun) {
        jobs.submitAll(fresh, new ProgressLines("submitted"));
      }
      int known = wishes.size() - fresh.size();
      System.out.printf(
          "%s %s, %s%s%n",
          dryRun ? "would submit" : "submitted",
          Phrases.count(fresh.size(), "job"),
          Phrases.count(fresh.stream().mapToLong(job -> job.wish().count()).sum(), "task"),
          known == 0
              ? ""
              : "; %s had been submitted before".formatted(Phrases.count(known, "job")));
    });
  }
}
