package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the parts of a request that most jobs lack.
 *
 * @param array whether its tasks fail alone
 * @param sequential whether each task of an array waits for the success of the one before
 * @param taskTags set those of its {@link WorkOptions} that have no field in the request
 * @param batch null unless it came by the API of AWS Batch
 * @param scheduler the one that its author has named; null: that of its share
 * @param confinement null unless a team has submitted it
 * @param fromRow whether it was a row of a {@code TaskQueue}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record JobOptions(
    boolean array,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean sequential,
    List<Dependency> dependencies,
    List<RetryRule> retryRules,
    List<Tag> tags,
    List<Tag> taskTags,
    @Nullable BatchDetails batch,
    @Nullable String scheduler,
    @Nullable Confinement confinement,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean fromRow)
    implements JobOptionsBuilder.With {
  public static final JobOptions NONE = JobOptionsBuilder.builder().build();

  /** The keys of the tags that set something begin with this text. */
  public static final String OWN_TAGS = "ordinal:";

  /** The most dependencies of a job. Each review reads them all. */
  private static final int DEPENDENCIES_MAX = 100;

  public JobOptions {
    dependencies = dependencies == null ? List.of() : List.copyOf(dependencies);
    retryRules = retryRules == null ? List.of() : List.copyOf(retryRules);
    tags = tags == null ? List.of() : List.copyOf(tags);
    taskTags = taskTags == null ? List.of() : List.copyOf(taskTags);
    scheduler = scheduler == null ? null : SchedulerName.checked(scheduler);
    dependencies.forEach(each -> Entitlement.checkedName(each.job()));
    if (dependencies.size() > DEPENDENCIES_MAX) {
      throw new IllegalArgumentException(
          "a job has at most %d dependencies, not %d; make them one array"
              .formatted(DEPENDENCIES_MAX, dependencies.size()));
    } else if (!array && dependencies.stream().anyMatch(Dependency::sameIndex)) {
      throw new IllegalArgumentException(
          "only an array can wait for the same indexes of another job; make the job an array");
    }
  }

  /** Returns the options that a command or a file gives. */
  public static JobOptions of(
      boolean array, List<String> after, List<String> afterEach, List<RetryRule> rules) {
    return NONE.with()
        .array(array)
        .dependencies(
            Stream.concat(
                    after.stream().map(job -> new Dependency(job, false)),
                    afterEach.stream().map(job -> new Dependency(job, true)))
                .toList())
        .retryRules(rules)
        .build();
  }

  /** Returns the options with further tags from a command or a file. */
  public JobOptions tagged(SortedMap<String, String> given) {
    List<Tag> all = new ArrayList<>();
    given.forEach((key, value) -> {
      if (key.startsWith(OWN_TAGS)) {
        throw new IllegalArgumentException(
            "the tag %s would have no effect here; use the option of that name".formatted(key));
      }
      all.add(new Tag(key, value));
    });
    try {
      return withTags(Tags.with(tags, all));
    } catch (EcsException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Whether its tasks wait for other jobs or for each other. */
  public boolean holdsTasks() {
    return sequential || !dependencies.isEmpty();
  }

  /** See {@link BatchDetails#amazonRules}. */
  public boolean hasAmazonRules() {
    return batch != null && batch.amazonRules();
  }

  /** Whether its tasks get its tags. */
  public boolean propagatesTags() {
    return fromRow || (batch != null && batch.propagatesTags());
  }

  /** Whether its priority counts only within its share, and so preempts nothing. */
  boolean keepsPriorityInShare() {
    return fromRow || confinement != null;
  }

  JobOptions withoutDetails() {
    return with()
        .tags(List.of())
        .retryRules(List.of())
        .batch(batch == null ? null : batch.withoutDetails())
        .build();
  }
}
