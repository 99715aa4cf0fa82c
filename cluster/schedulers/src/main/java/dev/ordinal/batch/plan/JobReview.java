package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Updates a slice of a job from the state of its tasks.
 *
 * @param tasks finds tasks by ID; those that stopped long ago may be gone
 */
public record JobReview(
    JobState state, TaskDefinition definition, Function<String, Optional<Task>> tasks) {
  /** Returns the slice as it is {@code now}. Its job may have ended then. */
  public Slice of(Slice before, Moment now) {
    Job job = before.job();
    if (job.isOver()) {
      return before.stopped();
    }
    Slice yielded = withPreemptions(before);
    Slice slice = yielded.with(yielded.parts().stream().map(this::after).toList());
    int succeeded =
        state.count(JobTask.State.SUCCEEDED)
            - before.count(JobTask.State.SUCCEEDED)
            + slice.count(JobTask.State.SUCCEEDED);
    List<Integer> exhausted = slice.numbers(part -> part.failures() > job.wish().retries());
    if (succeeded == job.wish().count()) {
      return slice.ended(new End(End.Result.SUCCEEDED, "", now));
    } else if (!exhausted.isEmpty()) {
      int number = exhausted.getLast();
      return slice.ended(new End(End.Result.FAILED, failure(number, slice.part(number)), now));
    } else if (now.millis() >= job.deadlineMillis()) {
      String reason =
          "not done %d s after it was submitted".formatted(job.wish().deadlineSeconds());
      return slice.ended(new End(End.Result.LATE, reason, now));
    }
    return job.wish().gang() && slice.failures() > yielded.failures() ? slice.anew() : slice;
  }

  /** A preempted task runs again, and has not failed. A gang starts anew as a whole. */
  private Slice withPreemptions(Slice slice) {
    if (slice.parts().stream().noneMatch(this::isPreempted)) {
      return slice;
    }
    return slice.job().wish().gang()
        ? slice.anew()
        : slice.with(
            slice.parts().stream()
                .map(part -> isPreempted(part) ? part.stopping() : part)
                .toList());
  }

  private boolean isPreempted(JobTask part) {
    return part.is(JobTask.State.STARTED)
        && task(part).filter(task -> task.progress().wasPreempted()).isPresent();
  }

  private JobTask after(JobTask part) {
    return switch (part.state()) {
      case WAITING, SUCCEEDED -> part;
      case STARTED -> {
        Optional<Task> task = task(part);
        if (task.isPresent() && !task.get().progress().isStopped()) {
          yield part;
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
