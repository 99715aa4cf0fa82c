package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * A machine of a {@link NodePool}.
 *
 * @param position its place in the order of nodes, from 0; ties go to the lowest position
 * @param name unique in the cluster
 */
public record Node(int position, String name, NodeShape shape) {
  public Node {
    Check.range("position", position, 0, Integer.MAX_VALUE - 1);
    checkArgument(!name.isEmpty(), "a node needs a name (position %s)", position);
  }
}
