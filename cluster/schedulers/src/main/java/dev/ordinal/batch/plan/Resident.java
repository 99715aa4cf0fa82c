package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;

/**
 * A task of a job that uses room on an instance.
 *
 * @param number in its job
 * @param gpus the IDs of its devices
 */
public record Resident(Job job, int number, Need need, List<String> gpus, boolean isStopping) {
  Instance leave(Instance instance) {
    return instance.without(need, job.group(), gpus);
  }
}
