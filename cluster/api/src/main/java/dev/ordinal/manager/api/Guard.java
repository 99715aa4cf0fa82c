package dev.ordinal.manager.api;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.model.Cluster;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rights that an operation needs. No operation can be registered without one. An operation
 * itself checks what depends on stored records, such as the secrets of a definition.
 */
interface Guard<T> {
  /** Throws {@code EcsException} unless the caller may make this request. */
  void check(T asked, Rights rights);

  static <T> Guard<T> reads(Function<T, @Nullable String> cluster) {
    return inCluster(ClusterRight.READ_CLUSTER, cluster);
  }

  static <T> Guard<T> writes(Function<T, @Nullable String> cluster) {
    return inCluster(ClusterRight.WRITE_CLUSTER, cluster);
  }

  /** The operation must ask {@link Ownership} about each piece of work that it adds or changes. */
  static <T> Guard<T> worksIn(Function<T, @Nullable String> cluster) {
    return (asked, rights) ->
        rights.in(Attribution.inCluster(Cluster.nameIn(cluster.apply(asked)))).requireWork();
  }

  static <T> Guard<T> agentOf(Function<T, @Nullable String> cluster) {
    return inCluster(ClusterRight.AGENT, cluster);
  }

  /** The operation must show an agent only what {@link AgentKeys#sees} allows. */
  static <T> Guard<T> readsOrAgentOf(Function<T, @Nullable String> cluster) {
    return (asked, rights) -> {
      String name = Cluster.nameIn(cluster.apply(asked));
      if (!rights.has(ClusterRight.AGENT, name)) {
        rights.require(ClusterRight.READ_CLUSTER, name);
      }
    };
  }

  private static <T> Guard<T> inCluster(ClusterRight right, Function<T, @Nullable String> cluster) {
    return (asked, rights) ->
        rights.require(right, Attribution.inCluster(Cluster.nameIn(cluster.apply(asked))));
  }

  /** Requires the right on each name in the request. */
  static <T> Guard<T> onEach(ClusterRight right, Function<T, Stream<String>> names) {
    return (asked, rights) -> names.apply(asked).forEach(name -> rights.require(right, name));
  }

  /** For lists, which must leave out what the caller may not read, and for shared settings. */
  static <T> Guard<T> onSome(ClusterRight right) {
    return (_, rights) -> rights.requireSome(right);
  }

  static <T> Guard<T> writesAll() {
    return (_, rights) -> rights.requireAll(true);
  }
}
