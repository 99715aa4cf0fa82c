package dev.ordinal.bench.placement;

/** Amounts of CPU, memory and GPU. The GPUs of a node are one pool. */
public record Resources(long cpuMilli, long memoryMib, long gpuMilli) {
  public Resources plus(Resources other) {
    return new Resources(
        cpuMilli + other.cpuMilli, memoryMib + other.memoryMib, gpuMilli + other.gpuMilli);
  }

  public Resources minus(Resources other) {
    return new Resources(
        cpuMilli - other.cpuMilli, memoryMib - other.memoryMib, gpuMilli - other.gpuMilli);
  }

  Resources times(int factor) {
    return new Resources(cpuMilli * factor, memoryMib * factor, gpuMilli * factor);
  }

  /** Whether any amount is below 0. */
  public boolean isNegative() {
    return cpuMilli < 0 || memoryMib < 0 || gpuMilli < 0;
  }

  boolean covers(Resources need) {
    return gpuMilli >= need.gpuMilli && cpuMilli >= need.cpuMilli && memoryMib >= need.memoryMib;
  }
}
