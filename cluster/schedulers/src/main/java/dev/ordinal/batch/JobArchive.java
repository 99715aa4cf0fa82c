package dev.ordinal.batch;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Ints;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Shelf;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves ended jobs to the archive. Each is a bundle of its own, so that it can be deleted by name.
 * A large request is a second bundle, which a full archive deletes before any job.
 */
final class JobArchive {
  private static final Shelf<JobRequest> REQUESTS = new Shelf<>("job-requests", JobRequest.class);
  private static final Key REQUEST_COUNTER = Keys.ARCHIVE_SIZE.key("requests");

  /** The largest request that stays in the row of its job. */
  private static final int REQUEST_BYTES_MAX = 1_024;

  private JobArchive() {}

  /** Returns a job with its whole request, if the archive still has that. */
  static Job withDetails(Catalog all, Job job) {
    return job.trimmed()
        ? all.on(REQUESTS, job.name())
            .map(request -> job.with().request(request).trimmed(false).build())
            .orElse(job)
        : job;
  }

  /** Counts the archived jobs of a share in each state, or of all if it is null. It reads none. */
  static Multiset<JobState.Status> count(Catalog seen, String cluster, @Nullable String share) {
    Multiset<JobState.Status> counts = EnumMultiset.create(JobState.Status.class);
    KeyRange counters =
        share == null
            ? Keys.ARCHIVE_SIZE.under("jobs", cluster)
            : Keys.ARCHIVE_SIZE.under("jobs", cluster, share);
    for (Row row : seen.view().scan(counters).filter(each -> each.counter().value() > 0).toList()) {
      counts.add(
          JobState.Status.valueOf(Keys.last(row.key()).toUpperCase(Locale.ROOT)),
          Ints.saturatedCast(row.counter().value()));
    }
    return counts;
  }

  /** Archives the first of these jobs, and returns their number. The draft has no mirror. */
  static int moveSome(Draft draft, List<JobState> jobs) {
    var _ =
        draft
            .view()
            .getAll(
                jobs.stream()
                    .map(JobState::job)
                    .flatMap(job ->
                        Stream.of(
                            Job.SHELF.key(job.name()),
                            ArchiveKeys.of(Job.SHELF.key(job.name())),
                            Dependencies.key(job.id())))
                    .toList());
    Bundle.createCounters(
        draft, Stream.concat(Stream.of(REQUEST_COUNTER), jobs.stream().map(JobArchive::counter)));
    return draft.changeSome(jobs, JobArchive::move);
  }

  private static void move(Draft draft, JobState state) {
    Job job = state.job();
    if (JobRows.head(draft, job.name()).equals(Optional.of(job))) {
      Key key = ArchiveKeys.of(Job.SHELF.key(job.name()));
      // A job that release 0.4.0 stored may have a name that the archive has.
      draft
          .view()
          .get(key)
          .flatMap(row -> draft.documents().tryRead(row, Job.class))
          .ifPresent(earlier -> deleteBundles(draft, earlier));
      JobRows.delete(draft, job);
      Dependencies.keepOutcome(draft, state);
      Map<Key, Value> rows = new LinkedHashMap<>();
      rows.put(key, Documents.write(splitOffDetails(draft, state.archived())));
      Dependencies.uses(job).forEach(use -> rows.put(use, Value.of("")));
      rows.put(
          ArchiveKeys.definitionUse(job.request().taskDefinition(), job.group()), Value.of(""));
      Bundle.write(draft, bundle(Bundle.Kind.JOBS, job), rows, counter(state), 1);
    }
  }

  /** Archives the request of a job apart if it is large, and returns the rest. */
  private static Job splitOffDetails(Draft draft, Job job) {
    Value request = Documents.write(job.request());
    if (request.size() <= REQUEST_BYTES_MAX) {
      return job;
    }
    Bundle.write(
        draft,
        bundle(Bundle.Kind.REQUESTS, job),
        Map.of(ArchiveKeys.of(REQUESTS.key(job.name())), request),
        REQUEST_COUNTER,
        1);
    return job.withoutDetails();
  }

  /** Deletes the first of these ended jobs, archived or not, and returns their number. */
  static int deleteSome(Draft draft, List<JobState> jobs) {
    prefetch(draft, jobs.stream().map(JobState::job));
    return draft.changeSome(
        jobs,
        (own, state) -> {
          if (JobRows.head(own, state.job().name()).equals(Optional.of(state.job()))) {
            JobRows.delete(own, state.job());
            Dependencies.keepOutcome(own, state);
          }
          deleteBundles(own, state.job());
        });
  }

  /** Reads in one request what the deletion of these ended jobs needs. */
  static void prefetch(Draft draft, Stream<Job> jobs) {
    var _ =
        draft
            .view()
            .getAll(
                jobs.flatMap(job ->
                        Stream.concat(
                            Stream.of(Job.SHELF.key(job.name()), Dependencies.key(job.id())),
                            bundles(job)))
                    .toList());
  }

  static void deleteBundles(Draft draft, Job job) {
    bundles(job).forEach(key -> Bundle.delete(draft, key));
  }

  private static Stream<Key> bundles(Job job) {
    return Stream.of(bundle(Bundle.Kind.JOBS, job), bundle(Bundle.Kind.REQUESTS, job));
  }

  private static Key bundle(Bundle.Kind kind, Job job) {
    return kind.key(Objects.requireNonNull(job.end()).at().millis(), job.name());
  }

  private static Key counter(JobState state) {
    JobRequest request = state.job().request();
    return Keys.ARCHIVE_SIZE.key(
        "jobs", request.cluster(), request.share(), state.status().name().toLowerCase(Locale.ROOT));
  }
}
