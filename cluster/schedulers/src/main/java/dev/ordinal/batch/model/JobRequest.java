package dev.ordinal.batch.model;

import dev.ordinal.common.Internal;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.WorkOption;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to run a job.
 *
 * @param cluster its name
 * @param taskDefinition the ARN of a revision
 * @param command of the first essential container; empty: as defined
 * @param count how many tasks, 1 to {@link #COUNT_MAX}
 * @param gang start all tasks together or none
 * @param priority jobs with a higher one start first
 * @param share the share of the cluster that it counts towards
 * @param retries how often a task or gang may fail before the job fails; a preemption or a fault of
 *     its machine is no failure
 * @param deadlineSeconds the time after submission at which the job is stopped; 0: never
 * @param settings null: the tasks run as they are defined
 * @param precedence null: {@link Precedence#JOB}
 * @param limits of each attempt; null: those of the cluster
 * @param options null: none
 */
@RecordBuilder
public record JobRequest(
    String cluster,
    String taskDefinition,
    List<String> command,
    int count,
    boolean gang,
    int priority,
    String share,
    int retries,
    long deadlineSeconds,
    @Nullable TaskSettings settings,
    @Nullable Integer precedence,
    @Nullable TaskLimits limits,
    @Nullable JobOptions options)
    implements JobRequestBuilder.With {
  public static final int COUNT_MAX = 10_000;

  /** The most tasks of a gang, which starts in one transaction. */
  public static final int GANG_MAX = Slice.TASKS_MAX;

  /** The longest deadline. As a time in milliseconds, it still fits a {@code long}. */
  public static final long DEADLINE_SECONDS_MAX = 1_000_000_000_000_000L;

  public JobRequest {
    Objects.requireNonNull(cluster, "cluster");
    command = List.copyOf(command);
    precedence =
        precedence == null || Precedence.checked(precedence) == Precedence.JOB ? null : precedence;
    settings = TaskSettings.NONE.equals(settings) ? null : settings;
    limits = TaskLimits.NONE.equals(limits) ? null : limits;
    options = JobOptions.NONE.equals(options) ? null : options;
    if (count < 1 || count > COUNT_MAX) {
      throw new IllegalArgumentException(
          "a job has 1 to %d tasks, not %d".formatted(COUNT_MAX, count));
    } else if (gang && count > GANG_MAX) {
      throw new IllegalArgumentException(
          "a gang has at most %d tasks, not %d".formatted(GANG_MAX, count));
    } else if (!gang && settings != null && settings.topologyOrAny().sameAttribute() != null) {
      throw new IllegalArgumentException(
          "only a gang can ask for the same %s for all its tasks; make the job a gang"
              .formatted(settings.topologyOrAny().sameAttribute()));
    } else if (gang && options != null && options.array()) {
      throw new IllegalArgumentException("a job is a gang or an array, but not both");
    } else if (retries == 0 && options != null && !options.retryRules().isEmpty()) {
      throw new IllegalArgumentException("a rule for exit codes needs retries; give 1 or more");
    } else if (retries < 0) {
      throw new IllegalArgumentException("retries must be 0 or more, not " + retries);
    } else if (deadlineSeconds < 0) {
      throw new IllegalArgumentException(
          "a deadline is 1 second or more, or 0 for none, not " + deadlineSeconds);
    }
    String _ = checkedName(share);
  }

  /** Returns a builder with the defaults of {@code batch submit}. */
  public static JobRequestBuilder builder(String cluster, String taskDefinition) {
    return JobRequestBuilder.builder()
        .cluster(cluster)
        .taskDefinition(taskDefinition)
        .command(List.of())
        .count(1)
        .share(Entitlement.DEFAULT_SHARE);
  }

  public JobRequest with(JobOptions other) {
    return withOptions(other);
  }

  /** Returns the request with these options. Limits and topology have fields of their own. */
  public JobRequest with(WorkOptions all) {
    return with()
        .limits(all.limits())
        .settings(settingsOrNone().withTopology(all.topology()))
        .options(
            optionsOrNone()
                .withTaskTags(all.with(TaskLimits.NONE).taskTags())
                .withScheduler(all.values().get(WorkOption.SCHEDULER)))
        .build();
  }

  /** Returns the options of each of its tasks. */
  public WorkOptions taskOptions() {
    WorkOptions tagged = WorkOptions.of(optionsOrNone().taskTags());
    return limits == null ? tagged : tagged.with(limits);
  }

  public JobOptions optionsOrNone() {
    return Objects.requireNonNullElse(options, JobOptions.NONE);
  }

  /** The terms on which its tasks compete. */
  @Internal
  public Entitlement entitlement() {
    return new Entitlement(
        Objects.requireNonNullElse(precedence, Precedence.JOB),
        optionsOrNone().keepsPriorityInShare() ? 0 : priority,
        share,
        Job.SCHEDULER);
  }

  public TaskSettings settingsOrNone() {
    return Objects.requireNonNullElse(settings, TaskSettings.NONE);
  }

  /**
   * Returns the request without the parts that can be large, such as command and environment. It
   * cannot run, so its deadline has passed.
   */
  public JobRequest withoutDetails() {
    return with()
        .command(List.of())
        .deadlineSeconds(1)
        .settings(settingsOrNone().withEnvironment(null))
        .options(optionsOrNone().withoutDetails())
        .build();
  }

  /** Returns {@code name} if it is a valid name for a job or share. */
  public static String checkedName(String name) {
    return Entitlement.checkedName(name);
  }

  /** Returns the limits of a team's job. */
  public Optional<Confinement> confinement() {
    return Optional.ofNullable(optionsOrNone().confinement());
  }

  public VolumeUse volumeUse(TaskDefinition definition) {
    return VolumeUse.of(share, confinement().isPresent(), definition);
  }
}
