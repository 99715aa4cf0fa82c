package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.client.Key;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves ended jobs to the archive. Each is a bundle of its own, so that it can be deleted by name.
 */
final class JobArchive {
  private JobArchive() {}

  /** Returns how many archived jobs a cluster has in a state. It reads none of them. */
  static long count(Catalog seen, String cluster, JobState.Status status) {
    return Archive.size(seen, counter(cluster, status));
  }

  /** Archives the first of these jobs, and returns their number. The draft has no mirror. */
  static int moveSome(Draft draft, List<JobState> jobs) {
    var _ =
        draft
            .view()
            .getAll(
                jobs.stream()
                    .map(each -> Job.SHELF.key(each.job().name()))
                    .flatMap(key -> Stream.of(key, ArchiveKeys.of(key)))
                    .toList());
    Bundle.createCounters(draft, jobs.stream().map(JobArchive::counter));
    return draft.changeSome(jobs, JobArchive::move);
  }

  private static void move(Draft draft, JobState state) {
    Job job = state.job();
    if (JobRows.head(draft, job.name()).equals(Optional.of(job))) {
      Key key = ArchiveKeys.of(Job.SHELF.key(job.name()));
      // A command of release 0.4.0 can submit a name that the archive has.
      draft
          .view()
          .get(key)
          .flatMap(row -> draft.documents().tryRead(row, Job.class))
          .ifPresent(earlier -> Bundle.delete(draft, bundle(earlier)));
      JobRows.delete(draft, job);
      Bundle.write(
          draft, bundle(job), Map.of(key, Documents.write(state.archived())), counter(state), 1);
    }
  }

  /** Deletes the first of these ended jobs, archived or not, and returns their number. */
  static int deleteSome(Draft draft, List<JobState> jobs) {
    var _ =
        draft
            .view()
            .getAll(
                jobs.stream()
                    .map(JobState::job)
                    .flatMap(job -> Stream.of(Job.SHELF.key(job.name()), bundle(job)))
                    .toList());
    return draft.changeSome(
        jobs,
        (own, each) -> {
          JobRows.head(own, each.job().name())
              .filter(each.job()::equals)
              .ifPresent(job -> JobRows.delete(own, job));
          Bundle.delete(own, bundle(each.job()));
        });
  }

  static Key bundle(Job job) {
    return Bundle.Kind.JOBS.key(Objects.requireNonNull(job.end()).at().millis(), job.name());
  }

  private static Key counter(JobState state) {
    return counter(state.job().wish().cluster(), state.status());
  }

  private static Key counter(String cluster, JobState.Status status) {
    return Keys.ARCHIVE_SIZE.key("jobs", cluster, status.name().toLowerCase(Locale.ROOT));
  }
}
