package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;

/** One link of the chain: leaves those of the fitting instances that it likes best. */
public sealed interface Strategy {
  /** Instances of the part of the cluster that has the fewest tasks of the group. */
  sealed interface Spread extends Strategy {}

  /** Each instance is a part of its own. */
  record SpreadOverInstances() implements Spread {}

  /** Instances with the same value are a part; those without the attribute come last. */
  record SpreadOverAttribute(String name) implements Spread {}

  /** Those with the least left of {@code amount}. */
  record Binpack(Amount amount) implements Strategy {}

  /**
   * Those without free GPU capacity, if there are any. A task without GPUs then leaves the CPU and
   * memory beside free GPUs to others. It makes no difference to a task with GPUs.
   */
  record SpareGpus() implements Strategy {}

  /** Those whose attribute is the lowest or the highest number. Those without one come last. */
  @Internal
  record ByNumber(String attribute, boolean highest) implements Strategy {}

  /** Those on which the most of {@code amount} is unused, as {@link MeasuredLoad} knows it. */
  @Internal
  record LeastLoaded(Amount amount) implements Strategy {}

  /** One of them, each with equal chance. */
  record AnyOfThem() implements Strategy {}

  /** Chooses one instance by all its resources. Later strategies have nothing left to decide. */
  sealed interface Packing extends Strategy {}

  /**
   * The instance on which the task leaves the most GPU capacity usable. It judges that by the sizes
   * of the fleet's tasks, and of those that {@linkplain Fleet#expecting wait}.
   */
  record LeastFragmented() implements Packing {}

  /** The instance with the lowest ID. */
  record FirstFit() implements Packing {}

  /** The instance that has least left afterwards; among equals, that with the lowest ID. */
  record BestFit(Scale scale) implements Packing {}

  /** The best fit among 1 or more random instances. Rival schedulers seldom choose the same. */
  record FullestOf(int samples, Scale scale) implements Packing {
    public FullestOf {
      if (samples < 1) {
        throw new IllegalArgumentException("samples must be at least 1, was " + samples);
      }
    }
  }

  /** The amounts that count alike when resources are added up, such as the largest capacities. */
  record Scale(long cpu, long memory, long gpuMilli) {
    private static final long PARTS = 1_000_000;

    /** What a task leaves, in millionths. Integers give the same result in every language. */
    long left(Free free, Need need) {
      return (free.cpu() - need.cpu()) * PARTS / Math.max(1, cpu)
          + (free.memory() - need.memory()) * PARTS / Math.max(1, memory)
          + (free.gpuMilli() - need.gpu().totalMilli()) * PARTS / Math.max(1, gpuMilli);
    }
  }

  /** What instances can be packed by. */
  enum Amount {
    CPU,
    MEMORY
  }
}
