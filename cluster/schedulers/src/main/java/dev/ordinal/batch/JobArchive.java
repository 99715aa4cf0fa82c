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
 */
final class JobArchive {
  private JobArchive() {}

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
      Map<Key, Value> rows = new LinkedHashMap<>();
      rows.put(key, Documents.write(state.archived()));
      rows.put(ArchiveKeys.definitionUse(job.wish().taskDefinition(), job.group()), Value.of(""));
      Bundle.write(draft, bundle(job), rows, counter(state), 1);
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
    JobRequest wish = state.job().wish();
    return Keys.ARCHIVE_SIZE.key(
        "jobs", wish.cluster(), wish.share(), state.status().name().toLowerCase(Locale.ROOT));
  }
}
