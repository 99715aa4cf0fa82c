package dev.ordinal.ci.queue;

import java.util.ArrayList;
import java.util.List;

/** Decides which jobs may run at the same time. */
final class Slots {
  private final int maxJobs;
  private final List<Job> running = new ArrayList<>();

  Slots(int maxJobs) {
    this.maxJobs = maxJobs;
  }

  /** Counts the job as running, if it fits. Two heavy jobs never run together. */
  boolean tryTake(Job job) {
    boolean fits =
        fits(job.weight())
            && !(job.tags().isHeavy() && running.stream().anyMatch(each -> each.tags().isHeavy()));
    if (fits) {
      running.add(job);
    }
    return fits;
  }

  boolean fits(int weight) {
    return running.size() < maxJobs
        && running.stream().mapToInt(Job::weight).sum() + weight <= Job.MACHINE;
  }

  void release(Job job) {
    running.remove(job);
  }

  int running() {
    return running.size();
  }
}
