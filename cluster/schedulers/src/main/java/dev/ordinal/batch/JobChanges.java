package dev.ordinal.batch;

import dev.ordinal.batch.model.Cancellation;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes one job after its submission. */
public record JobChanges(Jobs jobs) {
  /** Runs again the tasks of an ended job that have not succeeded, and returns their number. */
  public int retry(String name) {
    jobs.requireRoom(1);
    Catalog seen = jobs.store().current();
    new Dependants(seen).recordFailure(jobs, writable(seen, name).job(), Set.of());

    return DirectStore.beside(jobs.store())
        .change(draft -> {
          JobState state = writable(draft, name);
          Job job =
              Dependencies.identified(draft, state.job())
                  .withCustomScheduler(
                      new JobAdmission(seen, jobs.rights()).customScheduler(state.job().request()));
          requireRetryable(draft, state);
          requireTerms(job);
          requireDependencies(draft, job, state);
          Schedules.requireNoOverlap(draft, List.of(job));
          JobAdmission.requireUse(
              seen,
              jobs.rights(),
              job.request(),
              draft.usableDefinition(job.request().taskDefinition()));
          JobArchive.deleteBundles(draft, job);
          Dependencies.dropOutcome(draft, job);
          Dependencies.pin(draft, job, _ -> false);
          Moment now = jobs.now();
          JobRows.putAll(
              draft, state.slices().map(slice -> slice.with(job).reopened(now)).toList());
          return job.request().count()
              - (job.request().gang() ? 0 : state.count(JobTask.State.SUCCEEDED));
        });
  }

  /** A retry keeps the terms of the submission, so a team needs the rights for those. */
  private void requireTerms(Job job) {
    Ownership caller = jobs.rights().in(job.request().cluster());
    Optional<Confinement> terms = job.request().confinement();
    if (caller.isOfTeam() && terms.isEmpty()) {
      throw EcsException.client(
          "Job %s does not have the limits of your team. Submit it again.", job.name());
    } else if (terms.filter(Confinement::usesHost).isPresent()) {
      caller.requireHost("retry job %s, which may reach its host".formatted(job.name()));
    }
  }

  private void requireRetryable(Catalog seen, JobState state) {
    Job job = state.job();
    if (job.ending()) {
      throw notStopped(job);
    } else if (!job.isOver() || state.status() == JobState.Status.SUCCEEDED) {
      throw EcsException.client(
          "Job %s is %s. Only a job that has ended without success can run again.",
          job.name(), state.status());
    } else if (job.trimmed()) {
      throw EcsException.client(
          "The full archive has deleted the command of job %s. Submit it again.", job.name());
    } else if (job.deadlineMillis() <= jobs.now().millis()) {
      throw EcsException.client("The deadline of job %s has passed. Submit a new job.", job.name());
    }
    Jobs.requireActive(seen, job.request().cluster());
    // Release 0.5.0 ended a job before its tasks. A stop is final, so no transaction is needed.
    Stream<String> last =
        IntStream.range(0, job.request().count())
            .filter(number ->
                state.part(number).starts() > 0 && !state.part(number).is(JobTask.State.SUCCEEDED))
            .mapToObj(number -> JobRows.taskId(job, number, state.part(number).starts() - 1));
    if (jobs.store()
        .current()
        .tasks(job.request().cluster(), last)
        .anyMatch(task -> !task.progress().isStopped())) {
      throw notStopped(job);
    }
  }

  private static EcsException notStopped(Job job) {
    return EcsException.client(
        "A task of job %s has not stopped yet; see 'ordinal cluster tasks %1$s'.", job.name());
  }

  private static void requireDependencies(Catalog seen, Job job, JobState state) {
    for (Dependency dependency : job.request().optionsOrNone().dependencies()) {
      Job other = job.idOf(dependency).flatMap(id -> Dependencies.find(seen, id)).orElse(null);
      if (other != null
          && other.isOver()
          && !other.hasSucceeded()
          && (!dependency.sameIndex()
              || JobRows.withSlices(seen, other)
                  .filter(array -> blocksAll(array, state))
                  .isPresent())) {
        boolean exists =
            JobRows.head(Archive.including(seen), other.name())
                .map(Job::id)
                .equals(Optional.of(other.id()));
        throw EcsException.client(
            "Job %s needs %s, which has not succeeded. %s",
            job.name(),
            other.name(),
            exists
                ? "Run 'ordinal batch retry %s %s'.".formatted(other.name(), job.name())
                : "That job is deleted, so submit both again.");
      }
    }
  }

  /** Returns whether an array lacks the success of every index that its dependant would repeat. */
  private static boolean blocksAll(JobState array, JobState dependant) {
    int count = Math.min(array.job().request().count(), dependant.job().request().count());
    return IntStream.range(0, count)
        .filter(number -> !dependant.part(number).is(JobTask.State.SUCCEEDED))
        .noneMatch(number -> array.part(number).is(JobTask.State.SUCCEEDED));
  }

  /** Cancels a job unless one of its tasks has an instance. An array loses only the other tasks. */
  public void cancelUnstarted(String name, String reason) {

    change(
        name,
        (draft, state) -> {
          Cancellation cancellation = jobs.cancellation(state.job(), reason, false);
          if (state.present() == 0) {
            JobRows.put(draft, state.slice(0), jobs.cancelled(draft, state.slice(0), cancellation));
          } else if (state.job().request().optionsOrNone().array()) {
            Job job = state.job().withCancellation(cancellation);
            Moment now = jobs.now();
            JobRows.putAll(
                draft,
                state
                    .slices()
                    .map(slice ->
                        slice.with(job).map(part -> part.isQueued() ? part.dropped(now) : part))
                    .toList());
          }
        });
    jobs.stopRemains(List.of(jobs.job(name)));
  }

  /** Gives up one task of an array. One that has an instance is spared unless {@code stops}. */
  public void giveUp(String name, int number, String reason, boolean stops) {
    change(
        name,
        (draft, state) -> {
          if (!state.job().request().optionsOrNone().array()
              || number >= state.job().request().count()) {
            throw EcsException.client(
                "Job %s is no array with the index %d. Name the whole job.", name, number);
          }
          JobTask part = state.part(number);
          Slice slice = state.slice(number / Slice.TASKS_MAX);
          if (part.isQueued() || (stops && part.isPresent())) {
            JobTask after = part.isQueued() ? part.dropped(jobs.now()) : part.stopping();
            JobRows.put(
                draft,
                slice,
                slice.with(
                    number, after.withCancellation(jobs.cancellation(state.job(), reason, stops))));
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
              JobOptions options = job.request().optionsOrNone();
              draft.put(
                  Job.SHELF,
                  name,
                  job.withRequest(
                      job.request().with(options.withTags(change.apply(options.tags())))));
              return job;
            });
  }

  /** Changes a job, if it is open. */
  private void change(String name, BiConsumer<Draft, JobState> change) {
    JobState _ =
        jobs.store()
            .change(draft -> {
              JobState state = writable(draft, name);
              if (state.job().isOpen()) {
                change.accept(draft, state);
              }
              return state;
            });
  }

  private JobState writable(Catalog seen, String name) {
    JobState state = jobs.known(seen, name);
    jobs.requireWrite(state);
    return state;
  }
}
