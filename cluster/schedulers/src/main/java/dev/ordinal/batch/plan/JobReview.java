package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Updates a job from the state of its tasks. */
public record JobReview(
    Job before, TaskDefinition definition, Function<String, Optional<Task>> tasks) {
  private static final long SECOND_MILLIS = 1_000;

  /**
   * Returns the job as it is {@code now}.
   *
   * @param job an unfinished job
   * @param tasks finds tasks by ID; those that stopped long ago may be gone
   */
  public static Job of(
      Job job, TaskDefinition definition, Function<String, Optional<Task>> tasks, Moment now) {
    return new JobReview(job, definition, tasks).after(now);
  }

  private Job after(Moment now) {
    List<JobTask> parts = new ArrayList<>();
    Optional<String> failure = Optional.empty();
    for (JobTask part : before.parts()) {
      JobTask after = after(part);
      parts.add(after);
      if (after.failures() > before.wish().retries()) {
        failure = Optional.of(failure(parts.size() - 1, after));
      }
    }
    Job job = before.with(parts);
    long deadlineMillis = before.wish().deadlineSeconds() * SECOND_MILLIS;
    if (job.count(JobTask.State.SUCCEEDED) == parts.size()) {
      return job.ended(new End(End.Result.SUCCEEDED, "", now));
    } else if (failure.isPresent()) {
      return job.ended(new End(End.Result.FAILED, failure.get(), now));
    } else if (deadlineMillis > 0
        && now.millis() >= before.submittedAt().millis() + deadlineMillis) {
      return job.ended(
          new End(
              End.Result.LATE,
              "not done %d s after it was submitted".formatted(before.wish().deadlineSeconds()),
              now));
    }
    return before.wish().gang() && failures(job) > failures(before) ? job.anew() : job;
  }

  private static int failures(Job job) {
    return job.parts().stream().mapToInt(JobTask::failures).sum();
  }

  private JobTask after(JobTask part) {
    return switch (part.state()) {
      case WAITING, SUCCEEDED -> part;
      case STARTED -> {
        Optional<Task> task = task(part);
        if (task.isPresent() && !task.get().progress().isStopped()) {
          yield part.at(task.get().instanceId());
        }
        yield task.isPresent() && failed(task.get()).isEmpty() ? part.succeeded() : part.failed();
      }
      case STOPPING ->
          task(part).stream().allMatch(task -> task.progress().isStopped()) ? part.waiting() : part;
    };
  }

  private Optional<Task> task(JobTask part) {
    return tasks.apply(Objects.requireNonNull(part.task()));
  }

  /** The essential containers of a stopped task that did not exit with 0. */
  private List<Container> failed(Task task) {
    List<String> essential =
        definition.containerDefinitions().stream()
            .filter(ContainerDefinition::isEssential)
            .map(ContainerDefinition::name)
            .toList();
    return task.progress().containers().stream()
        .filter(container -> essential.contains(container.name()))
        .filter(container -> !Integer.valueOf(0).equals(container.exitCode()))
        .toList();
  }

  private String failure(int number, JobTask part) {
    String last = task(part).map(this::why).orElse("it is not known how the task ended");
    return "task %d failed %d times, most recently: %s".formatted(number, part.failures(), last);
  }

  private String why(Task task) {
    Stream<String> codes =
        failed(task).stream()
            .filter(container -> container.exitCode() != null)
            .map(container -> "%s ended with %d".formatted(container.name(), container.exitCode()));
    return codes.findFirst().orElseGet(() -> String.valueOf(task.progress().stoppedReason()));
  }
}
