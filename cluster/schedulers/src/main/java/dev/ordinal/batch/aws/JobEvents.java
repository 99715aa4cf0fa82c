package dev.ordinal.batch.aws;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.client.Key;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Derives an event for each job and child whose status a transaction has changed. */
record JobEvents(Transition transition, Realm realm) {
  private static final int KEYS_IN_READ = 1_000;

  /** The names of jobs. Anybody can write another into a key or a group. */
  private static final Pattern NAME = Pattern.compile("[\\w-]{1,100}");

  /** A job or child around the transaction. {@code before} is empty for a new one. */
  private record Step(Optional<BatchJob> before, BatchJob after) {}

  List<JsonNode> details() {
    List<Task> running = transition.changed().tasks().stream().filter(Task::isRunning).toList();
    List<Slice.Id> slices =
        Stream.concat(
                transition.written().stream().map(JobRows::sliceAt),
                running.stream().map(JobEvents::sliceOf))
            .flatMap(Optional::stream)
            .filter(id -> NAME.matcher(id.job()).matches())
            .distinct()
            .toList();
    prefetch(slices.stream().flatMap(JobRows::keys));
    Set<String> tasks = running.stream().map(Task::id).collect(Collectors.toSet());
    List<Step> steps = slices.stream().flatMap(id -> steps(id, tasks)).toList();
    prefetch(
        steps.stream()
            .map(Step::after)
            .flatMap(job -> job.taskIds(1).map(id -> Keys.TASKS.key(job.request().cluster(), id))));
    return steps.stream()
        .filter(step -> !step.before.map(BatchJob::status).equals(Optional.of(step.after.status())))
        .map(step -> detail(step.after))
        .toList();
  }

  private static Optional<Slice.Id> sliceOf(Task task) {
    return Job.nameIn(task.group())
        .flatMap(job -> TaskSettings.numberOf(task).map(number -> Slice.Id.ofTask(job, number)));
  }

  private void prefetch(Stream<Key> keys) {
    for (List<Key> some : Iterables.partition(keys.distinct().toList(), KEYS_IN_READ)) {
      var _ = transition.before().get().view().getAll(some);
      var _ = transition.after().get().view().getAll(some);
    }
  }

  /** Returns the children of a slice that may have changed, and then the job if it is its first. */
  private Stream<Step> steps(Slice.Id id, Set<String> runningTasks) {
    Optional<JobState> before = withSlice(transition.before().get(), id);
    JobState after = withSlice(transition.after().get(), id).orElse(null);
    if (after == null) {
      return Stream.empty();
    }
    List<Step> steps = new ArrayList<>();
    if (before.isPresent()
        && before.get().job().submittedAt().equals(after.job().submittedAt())
        && after.job().request().count() > 1) {
      for (int number : after.slice(id.index()).numbers(_ -> true)) {
        JobTask part = after.part(number);
        if (!part.is(before.get().part(number).state()) || runningTasks.contains(part.task())) {
          steps.add(step(before, after, number));
        }
      }
    }
    if (id.index() == 0) {
      steps.add(step(before, after, null));
    }
    return steps.stream();
  }

  private Step step(Optional<JobState> before, JobState after, @Nullable Integer number) {
    return new Step(
        before.map(state -> new BatchJob(transition.before().get(), state, number)),
        new BatchJob(transition.after().get(), after, number));
  }

  private static Optional<JobState> withSlice(Catalog seen, Slice.Id id) {
    return JobRows.slice(seen, id).map(slice -> JobState.of(slice.job()).with(slice));
  }

  private JsonNode detail(BatchJob job) {
    String cluster = job.request().cluster();
    return BatchApi.dropNulls(
        job.summary(realm)
            .put("jobQueue", BatchArn.JOB_QUEUE.of(realm, cluster))
            .put("clusterArn", realm.arn(Realm.Kind.CLUSTER, cluster))
            .set("tags", BatchTags.json(job.request().optionsOrNone().tags())));
  }
}
