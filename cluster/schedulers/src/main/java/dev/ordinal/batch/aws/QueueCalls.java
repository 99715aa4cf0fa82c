package dev.ordinal.batch.aws;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.ResourceName;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Describes each cluster as a job queue and as a compute environment. */
final class QueueCalls {
  private QueueCalls() {}

  record Asked(@JsonAlias("computeEnvironments") @Nullable List<String> jobQueues) {}

  static ObjectNode queues(BatchCall call) {
    return describe(
        call,
        BatchArn.JOB_QUEUE,
        "jobQueue",
        (cluster, queue) ->
            queue
                .put("priority", 1)
                .putArray("computeEnvironmentOrder")
                .addObject()
                .put("order", 1)
                .put(
                    "computeEnvironment",
                    BatchArn.COMPUTE_ENVIRONMENT.of(call.realm(), cluster.clusterName())));
  }

  static ObjectNode environments(BatchCall call) {
    return describe(
        call,
        BatchArn.COMPUTE_ENVIRONMENT,
        "computeEnvironment",
        (cluster, environment) ->
            environment
                .put("type", "UNMANAGED")
                .put("containerOrchestrationType", "ECS")
                .put("ecsClusterArn", cluster.clusterArn())
                .putObject("computeResources")
                .put("type", "EC2")
                .put("maxvCpus", cores(call.read(), cluster))
                .putArray("subnets"));
  }

  private static long cores(Catalog seen, Cluster cluster) {
    return seen.instanceStatesFrom(cluster.clusterName(), "")
            .map(InstanceState::instance)
            .filter(ContainerInstance::isRegistered)
            .mapToLong(instance -> instance.registered(Resource.CPU))
            .sum()
        / ContainerSettings.UNITS_A_CORE;
  }

  private static ObjectNode describe(
      BatchCall call, BatchArn kind, String word, BiConsumer<Cluster, ObjectNode> details) {
    call.rights().requireSome(ClusterRight.READ_CLUSTER);
    List<String> names =
        ApiRequest.orEmpty(call.asked(Asked.class).jobQueues).stream()
            .map(text -> kind.nameIn(call.realm(), text))
            .toList();
    names.forEach(name -> call.rights().require(ClusterRight.READ_CLUSTER, name));
    Catalog seen = call.read();
    Stream<Cluster> shown =
        seen.clusters().stream()
            .filter(Cluster::isActive)
            .filter(each -> names.isEmpty() || names.contains(each.clusterName()))
            .filter(each -> call.rights().has(ClusterRight.READ_CLUSTER, each.clusterName()));
    return BatchCall.listed(
        word + "s",
        Page.of(shown, Cluster::clusterName, false, call.paging()),
        cluster -> {
          String name = cluster.clusterName();
          ObjectNode fields =
              BatchCall.object()
                  .put(word + "Name", name)
                  .put(word + "Arn", kind.of(call.realm(), name))
                  .put("state", "ENABLED")
                  .put("status", "VALID")
                  .set("tags", BatchTags.json(seen.tags(ResourceName.ofCluster(name))));
          details.accept(cluster, fields);
          return fields;
        });
  }
}
