package dev.ordinal.bench.placement;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One scheduler's connection to a store of bindings. The store must never overbook a node. */
public interface PlacementStore extends AutoCloseable {
  /**
   * The result of a decision.
   *
   * @param placed the accepted placements; the others were refused
   * @param position a cache at this position knows the result
   */
  record Answer(List<Binding> placed, long position) {}

  /** Receives the changes of bindings in the order of their commits. */
  interface Listener {
    /** One commit. {@code position} is the store's own number for it, or 0 if it needs none. */
    void committed(long position, List<Binding> ended, List<Binding> placed);

    /** In place of the commits: the free resources of a node, if the store counts them. */
    void measured(int node, Resources free);

    /** The commits at hand are delivered, so the scheduler may decide again. */
    void delivered();

    /** No further commit will be delivered. */
    void failed(Throwable cause);
  }

  /** Creates the rows of the nodes, unless they exist. */
  void createNodes();

  /** Reads all bindings. */
  List<Binding> list();

  /** Whether the store chooses each task's node. It then refuses only tasks that fit nowhere. */
  default boolean choosesNodes() {
    return false;
  }

  /**
   * Delivers the present position, and then every commit. Nobody writes during this call. A store
   * that always {@linkplain #choosesNodes chooses} has no listeners.
   */
  default void follow(Listener listener) {
    throw new UnsupportedOperationException("this store chooses the nodes, so it feeds no cache");
  }

  /**
   * Delivers the present position after a pause, in which the store may have dropped the history of
   * the last one. Nobody writes during this call.
   */
  default void catchUp() {}

  /** Commits all ends, and each placement that is still safe. */
  CompletableFuture<Answer> commit(Decision decision);

  @Override
  void close();
}
