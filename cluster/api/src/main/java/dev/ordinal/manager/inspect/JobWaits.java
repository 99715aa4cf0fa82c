package dev.ordinal.manager.inspect;

import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.model.Moment;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Tells why a job waits. The job scheduler provides it, through {@link ServiceLoader}. */
public interface JobWaits {
  /** Empty if the job scheduler is not on the class path. */
  Optional<JobWaits> PROVIDER =
      ServiceLoader.load(JobWaits.class, JobWaits.class.getClassLoader()).findFirst();

  /** The number of jobs in all clusters, including those that have ended. */
  long count(Catalog catalog);

  /** Describes a job that has tasks to start; empty for any other name. */
  Optional<Diagnosis> diagnose(Catalog catalog, String cluster, String job, Moment now);

  /** Returns a sentence about the state of a job; empty for any other name. */
  Optional<String> summary(Catalog catalog, String cluster, String job);

  /** Jobs with tasks left to start, those tasks, and when the first such job was submitted. */
  record QueueLength(long jobs, long tasks, Moment oldest) {
    public QueueLength plus(QueueLength other) {
      return new QueueLength(
          jobs + other.jobs,
          tasks + other.tasks,
          new Moment(Math.min(oldest.millis(), other.oldest.millis())));
    }
  }

  /** By cluster, for those where a job waits. It reads every job. */
  Map<String, QueueLength> queues(Catalog catalog);

  /** Returns the tasks that the jobs of a cluster have left to start. It reads every job. */
  Stream<UnmetDemand.Tasks> demand(Catalog catalog, String cluster);

  /** Counts the waiting jobs and rows of each scheduler that does not run. It reads every job. */
  Map<Touched.Name, Long> withoutScheduler(Catalog catalog);

  /** Describes the jobs that wait for a custom scheduler; empty if none does. */
  Optional<Diagnosis> diagnoseQueue(Catalog catalog, String cluster, String scheduler);
}
