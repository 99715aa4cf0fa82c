package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the parts of a request that most jobs lack.
 *
 * @param array whether its tasks fail alone
 * @param batch null unless it came by the API of AWS Batch
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record JobOptions(
    boolean array,
    List<Dependency> dependencies,
    List<RetryRule> retryRules,
    List<Tag> tags,
    @Nullable BatchDetails batch) {
  public static final JobOptions NONE =
      new JobOptions(false, List.of(), List.of(), List.of(), null);

  /** The keys of the tags that set something begin with this text. */
  public static final String OWN_TAGS = "ordinal:";

  /** A review reads them all. */
  private static final int DEPENDENCIES_MAX = 100;

  public JobOptions {
    dependencies = dependencies == null ? List.of() : List.copyOf(dependencies);
    retryRules = retryRules == null ? List.of() : List.copyOf(retryRules);
    tags = tags == null ? List.of() : List.copyOf(tags);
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
    return new JobOptions(
        array,
        Stream.concat(
                after.stream().map(job -> new Dependency(job, false)),
                afterEach.stream().map(job -> new Dependency(job, true)))
            .toList(),
        rules,
        List.of(),
        null);
  }

  public JobOptions withTags(List<Tag> others) {
    return new JobOptions(array, dependencies, retryRules, others, batch);
  }
}
