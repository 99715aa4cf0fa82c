package dev.ordinal.demo.model;

/**
 * What a transaction looks like.
 *
 * @param batch the most tasks in one transaction, 1 to 1,000 divided by the number of alternatives
 * @param alternatives the most nodes that a task names, 1 to 10. The store takes the first that
 *     still fits. {@link Detection#NODE} compares the versions of all of them, so alternatives help
 *     with {@link Detection#RESOURCE} only
 */
public record PlanShape(Detection detection, CommitMode commit, int batch, int alternatives) {
  /** All alternatives of all tasks together: each is a few of the 4,096 operations allowed. */
  private static final int PLACEMENTS_MAX = 1_000;

  public PlanShape {
    Check.range("alternatives", alternatives, 1, 10);
    Check.range("batch", batch, 1, PLACEMENTS_MAX / alternatives);
  }

  /** One task, one node, checked by resource. */
  public static PlanShape single() {
    return new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, 1, 1);
  }
}
