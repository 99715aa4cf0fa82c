package dev.ordinal.batch.aws;

import com.google.common.primitives.Longs;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Serves ListJobs. */
final class JobListing {
  /** One page reads at most this many jobs, if it searches the archive. */
  private static final int READ_MAX = 10_000;

  /** The most jobs that a filter sorts by age. Each page reads them all. */
  private static final int SORTED_MAX = 20_000;

  /** The first character of a position in the order by age. No ID has it. */
  private static final String BY_AGE = "~";

  private JobListing() {}

  record Asked(
      @Nullable String jobQueue,
      @Nullable String arrayJobId,
      @Nullable String multiNodeJobId,
      BatchJob.@Nullable Status jobStatus,
      List<Filter> filters) {
    Asked {
      filters = ApiRequest.orEmpty(filters);
    }

    /** A filter replaces the status, as in AWS Batch. But the filter by share adds to it. */
    private BatchJob.@Nullable Status status() {
      if (filters.isEmpty()) {
        return Objects.requireNonNullElse(jobStatus, BatchJob.Status.RUNNING);
      }
      return filters.getFirst().name == Criterion.SHARE_IDENTIFIER ? jobStatus : null;
    }

    private Predicate<BatchJob> test(Realm realm) {
      return filters.stream()
          .map(filter -> filter.test(realm))
          .reduce(job -> status() == null || job.status() == status(), Predicate::and);
    }
  }

  enum Criterion {
    JOB_NAME,
    JOB_DEFINITION,
    SHARE_IDENTIFIER,
    BEFORE_CREATED_AT,
    AFTER_CREATED_AT
  }

  record Filter(@Nullable Criterion name, @Nullable List<String> values) {
    private String value() {
      return ApiRequest.given(values, "filters.values", 1).getFirst();
    }

    private long millis() {
      Long millis = Longs.tryParse(value());
      if (millis == null) {
        throw EcsException.client("%s takes milliseconds since 1970, not '%s'.", name, value());
      }
      return millis;
    }

    private Predicate<BatchJob> test(Realm realm) {
      String value = value();
      return switch (ApiRequest.given(name, "filters.name")) {
        case JOB_NAME ->
            job ->
                RetryRule.fits(value.toLowerCase(Locale.ROOT), job.name().toLowerCase(Locale.ROOT));
        case JOB_DEFINITION -> {
          String wanted = BatchArn.JOB_DEFINITION.nameIn(realm, value);
          yield job ->
              wanted.equals(job.definition())
                  || RetryRule.fits(wanted, DefinitionRights.family(job.definition()));
        }
        case SHARE_IDENTIFIER -> job -> job.request().share().equals(JobTranslation.share(value));
        case BEFORE_CREATED_AT -> job -> job.state().job().submittedAt().millis() < millis();
        case AFTER_CREATED_AT -> job -> job.state().job().submittedAt().millis() > millis();
      };
    }
  }

  static ObjectNode list(BatchCall call) {
    Asked asked = call.asked(Asked.class);
    if (Stream.of(asked.jobQueue, asked.arrayJobId, asked.multiNodeJobId)
            .filter(Objects::nonNull)
            .count()
        != 1) {
      throw EcsException.client("Give one of jobQueue, arrayJobId and multiNodeJobId.");
    }
    return BatchCall.listed(
        "jobSummaryList",
        asked.jobQueue == null ? children(call, asked) : ofQueue(call, asked),
        job -> listed(job, call.realm()));
  }

  private static ObjectNode listed(BatchJob job, Realm realm) {
    ObjectNode fields = job.summaryWithChildren(realm);
    if (fields.get("container") instanceof ObjectNode container) {
      container.retain("exitCode", "reason");
    }
    return fields;
  }

  private static Page<BatchJob> children(BatchCall call, Asked asked) {
    JobState state =
        call.jobs()
            .job(
                call.name(
                    BatchArn.JOB, asked.arrayJobId == null ? "multiNodeJobId" : "arrayJobId"));
    BatchJob parent = new BatchJob(Archive.including(call.read()), state, null);
    return Page.of(
        parent.children().filter(asked.test(call.realm())),
        child -> "%05d".formatted(child.index()),
        false,
        call.paging());
  }

  private static Page<BatchJob> ofQueue(BatchCall call, Asked asked) {
    String cluster = JobCalls.queue(call);
    call.rights().require(ClusterRight.READ_CLUSTER, cluster);
    Catalog live = call.read();
    JobCalls.requireQueue(live, cluster);
    Catalog all = Archive.including(live);
    BatchJob.Status status = asked.status();
    boolean mayHaveEnded = status == null || status.compareTo(BatchJob.Status.RUNNING) > 0;
    String prefix =
        asked.filters.stream()
            .filter(filter -> filter.name == Criterion.JOB_NAME)
            .map(filter -> JobId.stem(filter.value().replace("*", "")))
            .findAny()
            .orElse("");
    Catalog searched = mayHaveEnded ? all : live;
    Function<String, Stream<BatchJob>> from =
        first ->
            JobRows.heads(searched, prefix, first)
                .filter(job -> job.request().cluster().equals(cluster))
                .flatMap(job -> JobRows.withSlices(live, job).stream())
                .map(state -> new BatchJob(all, state, null));
    String after = call.paging().after();
    if (after.startsWith(BY_AGE)
        || (after.isEmpty()
            && !asked.filters.isEmpty()
            && Job.SHELF.names(searched, prefix).skip(SORTED_MAX).findAny().isEmpty())) {
      SortedMap<String, BatchJob> sorted = new TreeMap<>();
      from.apply("")
          .limit(2L * SORTED_MAX)
          .filter(asked.test(call.realm()))
          .forEach(job -> sorted.put(newestFirst(job), job));
      return Page.of(sorted.values().stream(), JobListing::newestFirst, false, call.paging());
    }
    return Page.searching(
        from.apply(after),
        asked.test(call.realm()),
        mayHaveEnded ? READ_MAX : Integer.MAX_VALUE,
        job -> job.state().job().name(),
        call.paging());
  }

  private static String newestFirst(BatchJob found) {
    Job job = found.state().job();
    return BY_AGE + (Long.MAX_VALUE - job.submittedAt().millis()) + job.name();
  }
}
