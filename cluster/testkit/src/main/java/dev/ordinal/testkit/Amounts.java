package dev.ordinal.testkit;

import dev.ordinal.manager.share.Resources;

/**
 * An amount of each resource that quotas count.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param gpuMilli thousandths of a GPU
 */
public record Amounts(long cpu, long memory, long gpuMilli) {
  /** As a guarantee, it promises nothing. */
  public static final Amounts NONE = of(Resources.NONE);

  /** As a ceiling, it limits nothing. */
  public static final Amounts UNLIMITED = of(Resources.UNLIMITED);

  public Amounts withCpu(long units) {
    return new Amounts(units, memory, gpuMilli);
  }

  public Amounts withMemory(long mib) {
    return new Amounts(cpu, mib, gpuMilli);
  }

  public Amounts withGpuMilli(long thousandths) {
    return new Amounts(cpu, memory, thousandths);
  }

  static Amounts of(Resources resources) {
    return new Amounts(resources.cpu(), resources.memory(), resources.gpuMilli());
  }

  Resources resources() {
    return new Resources(cpu, memory, gpuMilli);
  }
}
