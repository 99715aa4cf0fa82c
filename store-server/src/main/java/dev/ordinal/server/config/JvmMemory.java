package dev.ordinal.server.config;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The memory limits of a JVM.
 *
 * @param machineBytes the memory of the machine, or the limit of the container
 */
public record JvmMemory(long heapBytes, long directBytes, long machineBytes) {
  /** The JVM rounds its heap up to whole regions. */
  private static final long HEAP_ROUNDING_MIB = 4;

  public static JvmMemory ofThisProcess() {
    long heap = option("MaxHeapSize");
    long direct = option("MaxDirectMemorySize");
    return new JvmMemory(
        heap,
        direct == 0 ? heap : direct,
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  private static long option(String name) {
    var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return Long.parseLong(options.getVMOption(name).getValue());
  }

  /**
   * Chooses the memory of a replica. Throws {@link ConfigRefused} if the JVM or the machine is far
   * too small.
   *
   * @param profile its memory is the least
   * @param askedMib what the operator asked for, or null
   * @param shareMib the default; it yields to a JVM that the operator has made smaller
   */
  public MemoryPlan plan(Profile profile, @Nullable Long askedMib, long shareMib) {
    MemoryPlan least = MemoryPlan.of(profile);
    if (askedMib == null) {
      require(least, "the profile " + profile.label());
      return fitted(new MemoryPlan(shareMib).within(this, least));
    }
    if (askedMib < least.totalMib()) {
      throw new ConfigRefused(
          "--memory is %d MiB, and the profile %s needs at least %d MiB; give more"
              .formatted(askedMib, profile.label(), least.totalMib()));
    }
    if (askedMib > Math.max(machineBytes >> 20, least.totalMib())) {
      throw new ConfigRefused(
          "--memory is %d MiB, and this machine or container has %d MiB; give less"
              .formatted(askedMib, machineBytes >> 20));
    }
    MemoryPlan asked = new MemoryPlan(askedMib);
    require(asked, "--memory of %d MiB".formatted(askedMib));
    return fitted(asked);
  }

  private MemoryPlan fitted(MemoryPlan plan) {
    return new MemoryPlan(plan.totalMib(), Math.max(0, plan.totalMib() - (machineBytes >> 20)));
  }

  /** What follows from a machine that is smaller than {@code plan}; empty if it is not. */
  public Optional<String> shortage(MemoryPlan plan) {
    if (plan.missingMib() == 0) {
      return Optional.empty();
    }
    long machineMib = machineBytes >> 20;
    String risk =
        plan.usedMib() > machineMib
            ? ", and under load it may still take %d MiB and be killed".formatted(plan.usedMib())
            : "";
    return Optional.of(
        ("this machine or container has %d MiB of the %d MiB that a replica needs, so its index and"
                + " block cache shrink to %d MiB%s; give it more")
            .formatted(machineMib, plan.totalMib(), plan.state().offHeapBytes() >> 20, risk));
  }

  /** Why this JVM may take more than {@code plan}; empty if it cannot. */
  public Optional<String> excess(MemoryPlan plan) {
    if (heapBytes >> 20 <= plan.heapMaxMib() + HEAP_ROUNDING_MIB) {
      return Optional.empty();
    }
    return Optional.of(
        ("this JVM's heap may grow to %d MiB, and --memory of %d MiB allows %d MiB, so the replica"
                + " may exceed it; raise --memory instead of -Xmx")
            .formatted(heapBytes >> 20, plan.totalMib(), plan.heapMaxMib()));
  }

  boolean holds(MemoryPlan plan) {
    return heapBytes >> 20 >= plan.heapMaxMib() && directBytes >> 20 >= plan.directMib();
  }

  private void require(MemoryPlan plan, String who) {
    // A machine that is sold with this much memory has less, because its kernel keeps some.
    if (machineBytes >> 20 < plan.totalMib() / 4 * 3) {
      throw new ConfigRefused(
          "%s needs %d MiB of memory, and this machine or container has %d MiB; give it more"
              .formatted(who, plan.totalMib(), machineBytes >> 20));
    }
    if (heapBytes >> 20 < plan.heapMib()) {
      throw tooSmall(who, "heap", plan.heapMib(), heapBytes, "-Xmx" + plan.heapMaxMib());
    }
    if (directBytes >> 20 < plan.directMib()) {
      String flag = "-XX:MaxDirectMemorySize=" + plan.directMib();
      throw tooSmall(who, "direct memory", plan.directMib(), directBytes, flag);
    }
  }

  private static ConfigRefused tooSmall(
      String who, String what, long neededMib, long bytes, String flag) {
    return new ConfigRefused(
        "%s needs at least %d MiB of %s, and this JVM has %d MiB; set ORDINAL_JAVA_OPTS=%sm"
            .formatted(who, neededMib, what, bytes >> 20, flag));
  }
}
