package dev.ordinal.batch;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.model.JobState;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;

/** How many jobs are in each state, as {@code --json} prints it. No state is left out. */
record JobCounts(int jobs, Map<JobState.Status, Integer> states) {
  static JobCounts of(Collection<JobState.Status> jobs) {
    Multiset<JobState.Status> counts = EnumMultiset.create(jobs, JobState.Status.class);
    return new JobCounts(
        jobs.size(), Maps.toMap(EnumSet.allOf(JobState.Status.class), counts::count));
  }
}
