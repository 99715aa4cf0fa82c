package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * What the API of ECS needs of the runs of jobs. The job scheduler provides it, through {@link
 * ServiceLoader}.
 */
public interface JobRuns {
  /** The provider; empty if the job scheduler is not on the class path. */
  Optional<JobRuns> PROVIDER =
      ServiceLoader.load(JobRuns.class, JobRuns.class.getClassLoader()).findFirst();

  /**
   * Returns a test for the tasks of the stored run of a job; empty if the cluster has no such job.
   */
  Optional<Predicate<Task>> tasksOf(Catalog seen, String cluster, String job);

  /** Deletes the schedules of a cluster and cancels its jobs, if that cluster is deleted. */
  void endWorkOfDeleted(Clusters store, String cluster);

  /**
   * Returns the details of the events that a transaction causes for jobs, in the form of AWS Batch.
   */
  List<JsonNode> events(Transition transition, Realm realm);
}
