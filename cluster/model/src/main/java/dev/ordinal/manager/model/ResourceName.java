package dev.ordinal.manager.model;

/**
 * Identifies a resource that can have tags.
 *
 * @param cluster empty for the kinds that are not part of a cluster
 */
public record ResourceName(Realm.Kind kind, String cluster, String name) {
  public static ResourceName ofCluster(String name) {
    return new ResourceName(Realm.Kind.CLUSTER, "", name);
  }

  public static ResourceName ofCapacityProvider(String name) {
    return new ResourceName(Realm.Kind.CAPACITY_PROVIDER, "", name);
  }

  public static ResourceName ofService(String cluster, String name) {
    return new ResourceName(Realm.Kind.SERVICE, cluster, name);
  }

  public static ResourceName ofInstance(String cluster, String id) {
    return new ResourceName(Realm.Kind.CONTAINER_INSTANCE, cluster, id);
  }

  public static ResourceName of(Task task) {
    return new ResourceName(Realm.Kind.TASK, task.clusterName(), task.id());
  }

  public static ResourceName of(TaskDefinition definition) {
    return new ResourceName(
        Realm.Kind.TASK_DEFINITION, "", definition.family() + ":" + definition.revision());
  }
}
