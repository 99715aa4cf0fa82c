package dev.ordinal.blox.api;

import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;

/** A task or an instance as the cluster state service returns it. */
record Item<T>(Metadata metadata, T entity) {
  /**
   * The metadata of an item.
   *
   * @param entityVersion the order ID of the last change, where a stream can begin
   */
  record Metadata(String entityVersion) {}

  private static <T> Item<T> of(long order, T entity) {
    return new Item<>(new Metadata(Long.toString(order)), entity);
  }

  static Item<TaskEntity> of(Versioned<Task> task) {
    return of(task.version(), TaskEntity.of(task.value()));
  }

  static Item<InstanceEntity> of(InstanceState state, Realm realm) {
    return of(
        state.version(), InstanceEntity.of(state, realm.arn(Realm.Kind.CLUSTER, state.cluster())));
  }
}
