package dev.ordinal.batch;

import dev.ordinal.batch.model.JobVariables;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.ResolvedTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.JobDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.placement.ImageRules;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the tasks of one attempt find rank 0: in the cluster's network, or at its instance.
 *
 * @param mainTask the ID of rank 0; null: the job is no gang
 * @param hostAddress that of its instance; null: it has none, or the gang is in the network
 */
record GangAddresses(@Nullable String mainTask, @Nullable String hostAddress, boolean isInNetwork) {
  /** {@code places} has the planned instance of each task, by number. */
  static GangAddresses of(Catalog seen, ResolvedJob job, Slice slice, Map<Integer, String> places) {
    String main = places.get(0);
    if (!job.job().request().gang() || main == null) {
      return new GangAddresses(null, null, false);
    }
    String cluster = job.job().request().cluster();
    boolean isInNetwork =
        (allowsNetwork(seen, job.task().definition())
                || ResolvedTask.mustLeaveHost(job.job(), job.task().definition()))
            && places.values().stream()
                .allMatch(id ->
                    seen.instance(cluster, id)
                        .filter(each -> Provided.by(each, Provided.NETWORK))
                        .isPresent());
    return new GangAddresses(
        TaskTemplate.id(slice.origin(0), 0),
        isInNetwork
            ? null
            : seen.instance(cluster, main).flatMap(ContainerInstance::address).orElse(null),
        isInNetwork);
  }

  /** A definition that a user has written keeps its mode. */
  private static boolean allowsNetwork(Catalog seen, TaskDefinition definition) {
    return definition.isAwsvpc()
        || definition.family().startsWith(ImageRules.JOB_FAMILY)
        || JobDefinition.SHELF.version(seen, JobDefinition.row(definition)) > 0;
  }

  /** Returns the variables for the next start of a task. */
  Map<String, String> variables(Slice slice, int number) {
    SortedMap<String, String> all = JobVariables.of(slice, number, hostAddress);
    if (mainTask != null) {
      all.put(GangVariables.MAIN_TASK, mainTask);
    }
    if (isInNetwork) {
      all.put(GangVariables.NETWORK_MODE, "awsvpc");
    }
    return all;
  }

  /** Whether the variables would be wrong if this task went to another instance. */
  boolean fixes(int number) {
    return isInNetwork || (hostAddress != null && number == 0);
  }
}
