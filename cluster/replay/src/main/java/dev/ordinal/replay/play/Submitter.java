package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.testkit.SimulatedCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives tasks to their schedulers as a client would: as jobs, or as rows of a queue. */
final class Submitter {
  /** The tag in which a pinned task has the name of its instance. */
  static final String INSTANCE_TAG = "instance";

  private static final int TAG_LENGTH_MAX = 128;
  private static final Pattern NOT_IN_TAGS = Pattern.compile("[^\\p{L}\\p{N} _.:/=+@-]");

  private final SimulatedCluster cluster;
  private final Definitions definitions;
  private final Map<String, PlayedTask> byJob = new HashMap<>();
  private final Map<String, PlayedTask> byTaskId = new HashMap<>();

  Submitter(SimulatedCluster cluster, Trace trace) {
    this.cluster = cluster;
    this.definitions = new Definitions(trace, cluster.realm());
    definitions.register(cluster.store());
  }

  /** Throws {@link IllegalArgumentException} if the task was not submitted here. */
  PlayedTask find(Task task) {
    return Job.nameIn(task.group())
        .map(byJob::get)
        .or(() -> Optional.ofNullable(byTaskId.get(task.id())))
        .orElseThrow(() ->
            new IllegalArgumentException(
                task.startedBy()
                    + " started a task that the trace does not have; use WaitingTask.run"));
  }

  /** Returns the write that submits the task. */
  Consumer<Draft> submission(PlayedTask played) {
    return switch (played.owner()) {
      case Contender.Batch _ -> job(played, null);
      case Contender.OfPlanner(String scheduler, _) -> job(played, scheduler);
      case Contender.OfPolicy(String scheduler, _) -> row(played, scheduler);
    };
  }

  /** Returns the task that was submitted as the job of this name. */
  PlayedTask ofJob(String name) {
    return Objects.requireNonNull(byJob.get(name), name);
  }

  /** Lets {@link #find} know the next attempt. A task of the kit does not name its submission. */
  void expectAttempt(PlayedTask played) {
    if (played.owner() instanceof Contender.OfPolicy(String scheduler, _)) {
      Scheduler.Identity owner = new Scheduler.Identity(scheduler, cluster.realm(), cluster.name());
      IntStream.range(0, played.task().terms().count())
          .forEach(
              index -> byTaskId.put(owner.taskId(played.name(), index, played.starts()), played));
    }
  }

  private Consumer<Draft> job(PlayedTask played, @Nullable String scheduler) {
    Terms terms = played.task().terms();
    JobRequest request =
        new JobRequest(
            cluster.name(),
            definitions.arnOf(played.task()),
            List.of(),
            terms.count(),
            terms.count() > 1,
            played.task().priority(),
            Objects.requireNonNullElse(terms.share(), Entitlement.DEFAULT_SHARE),
            0,
            0,
            null,
            terms.precedence(),
            new TaskLimits(terms.limitSeconds(), null),
            scheduler == null ? null : JobOptions.NONE.withTags(tags(played.task())));
    Job job =
        Job.submitted(
                played.name(), request, new Moment(cluster.now().toEpochMilli()), byJob.size())
            .withCustomScheduler(scheduler);
    byJob.put(job.name(), played);
    return draft -> draft.putCached(Job.SHELF, job.name(), job);
  }

  private Consumer<Draft> row(PlayedTask played, String scheduler) {
    TraceTask task = played.task();
    String instance = task.pinnedTo();
    TaskSpec spec =
        instance == null
            ? TaskSpec.NONE.withTag(TraceTask.CLASS_TAG, tagValue(task.taskClass()))
            : TaskSpec.NONE.withTag(INSTANCE_TAG, instance);
    Submission submission =
        new Submission(
            definitions.arnOf(task), task.terms().count(), task.priority(), on(task.terms(), spec));
    expectAttempt(played);
    Instant now = cluster.now();
    return draft ->
        new TaskQueue(cluster.name(), scheduler).put(draft, played.name(), submission, now);
  }

  private static List<Tag> tags(TraceTask task) {
    Tag taskClass = new Tag(TraceTask.CLASS_TAG, tagValue(task.taskClass()));
    String seconds = BigDecimal.valueOf(task.duration(), 3).stripTrailingZeros().toPlainString();
    return Tags.merged(
        task.duration() == Trace.NEVER || !task.terms().showsDuration()
            ? List.of(taskClass)
            : List.of(taskClass, new Tag("duration", seconds)),
        task.terms().tags());
  }

  private static TaskSpec on(Terms terms, TaskSpec plain) {
    TaskSpec spec = terms.share() == null ? plain : plain.withShare(terms.share());
    for (Tag tag : terms.tags()) {
      spec = spec.withTag(tag.key(), tag.value());
    }
    spec = terms.precedence() == null ? spec : spec.withPrecedence(terms.precedence());
    return terms.limitSeconds() == null
        ? spec
        : spec.withTimeLimit(Duration.ofSeconds(terms.limitSeconds()));
  }

  /** A class is any text, and a tag is not. */
  private static String tagValue(String text) {
    return Ascii.truncate(NOT_IN_TAGS.matcher(text).replaceAll("_"), TAG_LENGTH_MAX, "");
  }
}
