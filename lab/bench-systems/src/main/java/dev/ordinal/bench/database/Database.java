package dev.ordinal.bench.database;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Resources;
import java.util.List;

/** A connection to a database that counts the free resources. Its calls block. */
public interface Database extends AutoCloseable {
  /** Creates the nodes with their capacities, unless they exist. */
  void createNodes();

  /** Reads all bindings. */
  List<Binding> bindings();

  /** Reads the free resources of all nodes, in their order. Empty before they are created. */
  List<Resources> free();

  /**
   * Runs each decision as a transaction of its own. It ends tasks, and places each new one on the
   * first of its nodes that has the capacity. For a task without nodes, the server chooses the
   * fullest of eight that fit, from a random node on. Returns when a majority of the servers has
   * synced all that.
   *
   * @return for each decision, the node of each choice, or a negative number if it was refused
   */
  List<int[]> place(List<Decision> decisions);

  /** Whether several decisions share a round trip and a sync. */
  boolean pipelines();

  @Override
  void close();
}
