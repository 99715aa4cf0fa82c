package dev.ordinal.bench.database;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Resources;
import java.util.List;

/** One scheduler's connection to a database that counts the free resources. Its calls block. */
public interface Database extends AutoCloseable {
  /** Creates the nodes with their capacities, unless they exist. */
  void createNodes();

  /** Reads all bindings. */
  List<Binding> bindings();

  /** Reads the free resources of all nodes, in their order. Empty before they are created. */
  List<Resources> free();

  /**
   * Ends tasks, and places each new one on the first of its nodes that has the capacity. Returns
   * when a majority of the servers has synced that.
   *
   * @return the node of each choice, or a negative number if it was refused
   */
  int[] place(Decision decision);

  @Override
  void close();
}
