package dev.ordinal.server.config;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The memory limits of a JVM.
 *
 * @param machineBytes the memory of the machine, or the limit of the container
 */
public record JvmMemory(long heapBytes, long directBytes, long machineBytes) {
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

  /** Throws {@link ConfigRefused} if a replica of {@code profile} could run out of this memory. */
  public void require(Profile profile) {
    long heapMib = profile.heapMib();
    long directMib = profile.directMib();
    if (machineBytes >> 20 < heapMib + directMib) {
      throw new ConfigRefused(
          "the profile %s needs %d MiB of memory, and this machine or container has %d MiB"
                  .formatted(profile.label(), profile.residentMib(), machineBytes >> 20)
              + "; give it more");
    }
    if (heapBytes >> 20 < heapMib) {
      throw tooSmall(profile, "heap", heapMib, heapBytes, "-Xmx");
    }
    if (directBytes >> 20 < directMib) {
      throw tooSmall(profile, "direct memory", directMib, directBytes, "-XX:MaxDirectMemorySize=");
    }
  }

  private static ConfigRefused tooSmall(
      Profile profile, String what, long neededMib, long bytes, String flag) {
    return new ConfigRefused(
        "the profile %s needs %d MiB of %s, and this JVM has %d MiB; set ORDINAL_JAVA_OPTS=%s%dm"
            .formatted(profile.label(), neededMib, what, bytes >> 20, flag, neededMib));
  }
}
