package dev.ordinal.manager.api;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.EcsException;
import java.util.Optional;

/**
 * Binds the access key of an agent to the instance that it registers. A key has one registered
 * instance in a cluster, and an instance has one key. Keys that may change the cluster are not
 * bound.
 */
public final class AgentKeys {
  private static final Shelf<Binding> SHELF = new Shelf<>("agent-keys", Binding.class);

  private AgentKeys() {}

  record Binding(String cluster, String accessKey, String instance) {}

  /** The ID of a key is any text, so the row is named by its hash. */
  private static String rowName(String accessKey) {
    return TaskTemplate.id(accessKey, 0);
  }

  /** The ID of the instance that the key has registered last. */
  public static Optional<String> instanceOf(Catalog seen, String cluster, String accessKey) {
    return seen.on(SHELF.in(cluster), rowName(accessKey)).map(Binding::instance);
  }

  /** Whether the caller may act as the agent of the instance with this ID. */
  public static boolean serves(Rights rights, Catalog seen, String cluster, String instance) {
    return rights.has(ClusterRight.AGENT, cluster)
        && (!rights.isBoundIn(cluster)
            || instanceOf(seen, cluster, rights.identity()).equals(Optional.of(instance)));
  }

  /** Whether the caller may read the instance and its tasks. */
  static boolean sees(Rights rights, Catalog seen, String cluster, String instance) {
    return rights.has(ClusterRight.READ_CLUSTER, cluster)
        || serves(rights, seen, cluster, instance);
  }

  /** The refusal of a key that acts for an instance without having registered it. */
  public static EcsException notBound(Rights rights) {
    return new EcsException(
        EcsException.Kind.ACCESS_DENIED,
        "%s has not registered this instance. Restart the agent with a key of its own.",
        rights.identity());
  }

  /**
   * Binds the key at a registration. It may take over an instance that has no key and no connected
   * agent, so a machine can change from a wide key to its own.
   */
  static void bind(Rights rights, Draft draft, String cluster, String instance) {
    if (serves(rights, draft, cluster, instance)) {
      return;
    }
    String key = rights.identity();
    Optional<String> other =
        instanceOf(draft, cluster, key).filter(id -> draft.registered(cluster, id).isPresent());
    if (other.isPresent()) {
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "The key %s belongs to instance %s. Give this agent a key of its own, or deregister that"
              + " instance.",
          key,
          other.get());
    }
    if (draft.instance(cluster, instance).isPresent() && isTaken(draft, cluster, instance)) {
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "Instance %s has another key than %s, or its agent is still connected. Use that key,"
              + " stop that agent, or deregister the instance.",
          instance,
          key);
    }
    draft.put(SHELF.in(cluster), rowName(key), new Binding(cluster, key, instance));
  }

  private static boolean isTaken(Catalog seen, String cluster, String instance) {
    return seen.isConnected(cluster, instance)
        || seen.all(SHELF.in(cluster)).stream().anyMatch(each -> each.instance().equals(instance));
  }

  /** Deletes the bindings of instances that can no longer be described. */
  public static void forget(ClusterStore store) {
    Catalog seen = store.latest();
    for (Binding each : seen.all(SHELF)) {
      if (seen.instance(each.cluster(), each.instance()).isEmpty()) {
        store.update(draft -> forget(draft, each.cluster(), each.accessKey()));
      }
    }
  }

  private static void forget(Draft draft, String cluster, String key) {
    if (instanceOf(draft, cluster, key).flatMap(id -> draft.instance(cluster, id)).isEmpty()) {
      draft.delete(SHELF.in(cluster), rowName(key));
    }
  }
}
