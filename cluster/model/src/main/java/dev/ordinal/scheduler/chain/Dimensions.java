package dev.ordinal.scheduler.chain;

/**
 * The amounts of a task, or of the largest task that fits somewhere. One number is enough for GPUs:
 * below 1,000 it is a share of one device, and from there on it counts whole devices.
 */
record Dimensions(long cpu, long memory, long gpuMilli) {
  static Dimensions of(Need need) {
    return new Dimensions(need.cpu(), need.memory(), need.gpu().totalMilli());
  }

  static Dimensions of(Free free) {
    return new Dimensions(free.cpu(), free.memory(), free.largestGpuMilli());
  }

  boolean holds(Dimensions task) {
    return cpu >= task.cpu && memory >= task.memory && gpuMilli >= task.gpuMilli;
  }

  /** The larger of each amount. */
  Dimensions max(Dimensions other) {
    if (holds(other)) {
      return this;
    }
    return other.holds(this)
        ? other
        : new Dimensions(
            Math.max(cpu, other.cpu),
            Math.max(memory, other.memory),
            Math.max(gpuMilli, other.gpuMilli));
  }
}
