package dev.ordinal.scheduler.chain;

/**
 * One GPU of an instance.
 *
 * @param freeMilli the thousandths of it that no task has; below 0 while a plan has lost to a rival
 */
public record Gpu(String id, int freeMilli) {
  /** The thousandths of a whole device. */
  public static final int WHOLE = 1_000;

  /** The attribute of an instance that names the model of its GPUs. */
  public static final String MODEL = "ordinal.gpu-model";

  /** Whether no task has any of it. */
  public boolean isUnused() {
    return freeMilli == WHOLE;
  }
}
