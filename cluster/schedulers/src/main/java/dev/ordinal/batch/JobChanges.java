package dev.ordinal.batch;

import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes one job after its submission. */
public record JobChanges(Jobs jobs) {
  /** Runs again the tasks of an ended job that have not succeeded, and returns their number. */
  public int retry(String name) {
    jobs.requireRoom(1);
    return DirectStore.beside(jobs.store())
        .change(draft -> {
          JobState state = writable(draft, name);
          Job job = state.job();
          requireRetryable(draft, state);
          JobAdmission.requireUse(
              jobs.rights(), job.wish(), draft.usableDefinition(job.wish().taskDefinition()));
          Bundle.delete(draft, JobArchive.bundle(job));
          JobRows.putAll(draft, state.slices().map(slice -> slice.reopened(jobs.now())).toList());
          return job.wish().count()
              - (job.wish().gang() ? 0 : state.count(JobTask.State.SUCCEEDED));
        });
  }

  private void requireRetryable(Catalog seen, JobState state) {
    Job job = state.job();
    if (!job.isOver() || state.status() == JobState.Status.SUCCEEDED) {
      throw EcsException.client(
          "Job %s is %s. Only a job that has ended without success can run again.",
          job.name(), state.status());
    } else if (job.deadlineMillis() <= jobs.now().millis()) {
      throw EcsException.client("The deadline of job %s has passed. Submit a new job.", job.name());
    }
    Jobs.requireActive(seen, job.wish().cluster());
    for (Dependency dependency : job.waitsFor()) {
      Optional<End> end = JobRows.head(Archive.including(seen), dependency.job()).map(Job::end);
      if (!dependency.sameIndex()
          && end.isPresent()
          && end.get().result() != End.Result.SUCCEEDED) {
        throw EcsException.client(
            "Job %s needs %s, which has not succeeded. Run 'ordinal batch retry %2$s %1$s'.",
            job.name(), dependency.job());
      }
    }
    // A stop is final, so these reads need not be part of the transaction.
    Stream<String> last =
        IntStream.range(0, job.wish().count())
            .filter(number ->
                state.part(number).starts() > 0 && !state.part(number).is(JobTask.State.SUCCEEDED))
            .mapToObj(number -> JobRows.taskId(job, number, state.part(number).starts() - 1));
    if (jobs.store()
        .current()
        .tasks(job.wish().cluster(), last)
        .anyMatch(task -> !task.progress().isStopped())) {
      throw EcsException.client(
          "A task of job %s has not stopped yet; see 'ordinal cluster tasks %1$s'.", job.name());
    }
  }

  /** Cancels a job unless one of its tasks has an instance. An array loses only the other tasks. */
  public void cancelUnstarted(String name, String reason) {
    change(
        name,
        (draft, state) -> {
          if (state.present() == 0) {
            JobRows.put(
                draft,
                state.slice(0),
                state.slice(0).ended(new End(End.Result.CANCELLED, reason, jobs.now())));
          } else if (state.job().wish().optionsOrNone().array()) {
            state
                .slices()
                .forEach(slice ->
                    JobRows.put(
                        draft,
                        slice,
                        slice.with(
                            slice.parts().stream()
                                .map(part ->
                                    part.isPresent() || part.is(JobTask.State.SUCCEEDED)
                                        ? part
                                        : part.in(JobTask.State.FAILED))
                                .toList())));
          }
        });
  }

  /** Gives up one task of an array. One that has an instance is spared unless {@code stops}. */
  public void giveUp(String name, int number, String reason, boolean stops) {
    change(
        name,
        (draft, state) -> {
          if (!state.job().wish().optionsOrNone().array() || number >= state.job().wish().count()) {
            throw EcsException.client(
                "Job %s is no array with the index %d. Name the whole job.", name, number);
          }
          JobTask part = state.part(number);
          Slice slice = state.slice(number / Slice.TASKS_MAX);
          if (!part.is(JobTask.State.SUCCEEDED) && (stops || !part.isPresent())) {
            JobRows.put(draft, slice, slice.failed(number));
            Optional.ofNullable(part.task())
                .ifPresent(task ->
                    draft.stop(
                        state.job().wish().cluster(),
                        task,
                        Job.STOPPED_BY_SCHEDULER + ": " + reason));
          }
        });
  }

  /** Changes the tags of a job that is not archived. */
  public void tag(String name, UnaryOperator<List<Tag>> change) {
    Job _ =
        jobs.store()
            .change(draft -> {
              Job job = writable(draft, name).job();
              if (JobRows.head(draft, name).isEmpty()) {
                throw EcsException.client(
                    "Job %s has ended and is archived, so its tags cannot change.", name);
              }
              JobOptions options = job.wish().optionsOrNone();
              draft.put(
                  Job.SHELF,
                  name,
                  job.with(job.wish().with(options.withTags(change.apply(options.tags())))));
              return job;
            });
  }

  /** Leaves a job alone that has ended. */
  private void change(String name, BiConsumer<Draft, JobState> change) {
    JobState _ =
        jobs.store()
            .change(draft -> {
              JobState state = writable(draft, name);
              if (!state.job().isOver()) {
                change.accept(draft, state);
              }
              return state;
            });
  }

  private JobState writable(Draft draft, String name) {
    JobState state = jobs.known(draft, name);
    jobs.requireWrite(state);
    return state;
  }
}
