package dev.ordinal.scheduler.chain;

import com.google.common.collect.ImmutableSortedSet;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What is left on an instance.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param takenPorts all others are free
 * @param gpus how many no task has
 */
public record Free(long cpu, long memory, SortedSet<Port> takenPorts, int gpus) {
  public Free {
    takenPorts = ImmutableSortedSet.copyOf(takenPorts);
  }

  /** Without GPUs. */
  public Free(long cpu, long memory, SortedSet<Port> takenPorts) {
    this(cpu, memory, takenPorts, 0);
  }

  long of(Strategy.Amount amount) {
    return switch (amount) {
      case CPU -> cpu;
      case MEMORY -> memory;
    };
  }

  /** What is left once a task has taken {@code need}. */
  Free without(Need need) {
    SortedSet<Port> taken = new TreeSet<>(takenPorts);
    taken.addAll(need.ports());
    return new Free(cpu - need.cpu(), memory - need.memory(), taken, gpus - need.gpus());
  }
}
