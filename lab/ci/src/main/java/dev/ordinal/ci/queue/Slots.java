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

  /** Counts the job as running, if it fits. */
  boolean tryTake(Job job) {
    return fits(job) && running.add(job);
  }

  /** Two heavy jobs never run together. */
  boolean fits(Job job) {
    return running.size() < maxJobs
        && running.stream().mapToInt(Job::weight).sum() + job.weight() <= Job.MACHINE
        && !(job.tags().isHeavy() && running.stream().anyMatch(each -> each.tags().isHeavy()));
  }

  void release(Job job) {
    running.remove(job);
  }

  int running() {
    return running.size();
  }
}
