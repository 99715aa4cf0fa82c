package dev.ordinal.demo.stored;

import static dev.ordinal.demo.stored.EcsRecords.CLUSTER;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;

/** Registers the cluster, the instances and the task definitions of a workload in a new store. */
public final class ClusterSetup {
  private static final int RECORDS_IN_TRANSACTION = 400;

  private ClusterSetup() {}

  /** Returns when the local copy of {@code store} shows all records. */
  public static void register(ClusterStore store, EcsRecords records) {
    store.update(ClusterSetup::createCluster);
    Moment now = new Moment(System.currentTimeMillis());
    addInstances(
        store,
        records.workload().cluster().nodes().stream()
            .map(node -> records.instance(node, now))
            .toList());
    define(store, records.definitions());
  }

  /** Registers instances that need no agent, in the cluster {@code default}. */
  public static void addInstances(ClusterStore store, List<ContainerInstance> all) {
    for (List<ContainerInstance> instances : Lists.partition(all, RECORDS_IN_TRANSACTION)) {
      store.update(draft -> {
        instances.forEach(instance -> add(draft, instance));
        draft.count(CLUSTER, ClusterCounter.INSTANCES, instances.size());
      });
    }
  }

  /** Stores task definitions as they are. */
  public static void define(ClusterStore store, List<TaskDefinition> all) {
    for (List<TaskDefinition> definitions : Lists.partition(all, RECORDS_IN_TRANSACTION)) {
      store.update(draft -> definitions.forEach(definition -> add(draft, definition)));
    }
  }

  private static void createCluster(Draft draft) {
    if (draft.hasClusters()) {
      throw new IllegalArgumentException(
          "the store already has a cluster; give --data a new or empty folder");
    }
    for (AccountSetting format : AccountSetting.ARN_FORMATS) {
      draft.put(format, new AccountSetting.Values(null, AccountSetting.ENABLED));
    }
    draft.createCounts(CLUSTER, Integer.MAX_VALUE);
    draft.put(
        new Cluster(
            EcsRecords.REALM.arn(Realm.Kind.CLUSTER, CLUSTER), CLUSTER, Cluster.Status.ACTIVE));
  }

  private static void add(Draft draft, ContainerInstance instance) {
    String id = Realm.name(Realm.Kind.CONTAINER_INSTANCE, instance.containerInstanceArn());
    draft.put(CLUSTER, id, instance);
    draft.createRoom(CLUSTER, id, instance, List.of());
    draft.putSimulatedAgent(CLUSTER, id);
  }

  private static void add(Draft draft, TaskDefinition definition) {
    draft.put(definition);
    draft.setLastRevision(definition.family(), definition.revision());
  }
}
