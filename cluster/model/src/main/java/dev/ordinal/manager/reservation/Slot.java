package dev.ordinal.manager.reservation;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.List;
import java.util.Objects;

/**
 * A slot is what one task takes on an instance.
 *
 * @param gpus the IDs of its devices
 * @param gpuMilli the thousandths of each of them
 */
public record Slot(
    String instance, long cpu, long memory, List<Port> ports, List<String> gpus, int gpuMilli) {
  public Slot {
    Objects.requireNonNull(instance, "instance");
    ports = List.copyOf(ports);
    gpus = List.copyOf(gpus);
  }

  public static Slot of(String instance, Need need, List<String> gpus) {
    return new Slot(instance, need.cpu(), need.memory(), need.ports(), gpus, need.gpu().milli());
  }

  /** Returns the need of a task that fills it. */
  public Need need() {
    return new Need(
        cpu,
        memory,
        ports,
        List.of(),
        new GpuNeed(gpus.size(), gpus.isEmpty() ? 0 : gpuMilli, List.of()),
        List.of());
  }

  public Resources amount() {
    return new Resources(cpu, memory, (long) gpus.size() * gpuMilli);
  }

  /** Returns whether a task with this need fits into it. */
  public boolean holds(Need need) {
    return Resources.of(need).fitsIn(amount()) && ports.containsAll(need.ports());
  }
}
