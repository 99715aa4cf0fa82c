package dev.ordinal.placer.fit;

import dev.ordinal.placer.request.Needs;
import org.jspecify.annotations.Nullable;

/** A machine in one index, and the root of a subtree of that index's {@link Treap}. */
final class Node {
  final MachineIndex index;
  final Machine machine;

  /** Breaks ties of rank, and is the treap's priority. */
  final long lot;

  /** What the machine measures, as {@link Needs#thresholds} lists it. */
  final long[] measures;

  /** No less than each measure of any machine in the subtree. */
  final long[] greatest;

  /** Thresholds that no machine of the subtree reaches; null if none are known. */
  long @Nullable [] unreached;

  @Nullable Node left;
  @Nullable Node right;
  double rank;
  long allocations;
  boolean isInTree;
  boolean isStale;
  boolean isRemoved;

  Node(MachineIndex index, Machine machine, int width, long lot) {
    this.index = index;
    this.machine = machine;
    this.lot = lot;
    this.measures = new long[width];
    this.greatest = new long[width];
  }

  /** Has the index measure it again before the next search. */
  void touch() {
    if (!isStale) {
      isStale = true;
      index.markStale(this);
    }
  }
}
