package dev.ordinal.server.status;

import com.google.common.base.Suppliers;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The resource use of this process. Every client asks for it with the list of members. */
public final class ProcessFigures {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String RESIDENT = "VmRSS:";
  private static final Object SYSTEM = ManagementFactory.getOperatingSystemMXBean();
  private static final RuntimeMXBean RUNTIME = ManagementFactory.getRuntimeMXBean();

  /** Reading it is the costliest part of a status. */
  private static final Supplier<Long> RESIDENT_BYTES =
      Suppliers.memoizeWithExpiration(ProcessFigures::readResidentBytes, Duration.ofMillis(100));

  private ProcessFigures() {}

  public static long cpuMicros() {
    return SYSTEM instanceof OperatingSystemMXBean system
        ? TimeUnit.NANOSECONDS.toMicros(system.getProcessCpuTime())
        : 0;
  }

  /** 0 if the system does not report it. */
  public static long residentBytes() {
    return RESIDENT_BYTES.get();
  }

  private static long readResidentBytes() {
    try {
      for (String line : Files.readAllLines(STATUS)) {
        if (line.startsWith(RESIDENT)) {
          return Long.parseLong(line.replaceAll("[^0-9]", "")) << 10;
        }
      }
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
    return 0;
  }

  public static long uptimeMillis() {
    return RUNTIME.getUptime();
  }
}
