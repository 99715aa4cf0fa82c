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

  boolean covers(Resources need) {
    return gpuMilli >= need.gpuMilli && cpuMilli >= need.cpuMilli && memoryMib >= need.memoryMib;
  }
}
