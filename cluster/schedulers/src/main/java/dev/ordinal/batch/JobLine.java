package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;

/**
 * What a list says of a job, in text and in JSON. It has neither command nor variables.
 *
 * @param reason why it waits or has ended; may be empty
 */
record JobLine(
    String name,
    JobState.Status state,
    long succeeded,
    int count,
    int priority,
    String share,
    String reason) {
  static JobLine of(JobState state, String reason) {
    Job job = state.job();
    return new JobLine(
        job.name(),
        state.status(),
        state.count(JobTask.State.SUCCEEDED),
        job.request().count(),
        job.shownPriority(),
        job.request().share(),
        reason);
  }
}
