package dev.ordinal.server.memory;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Divides the files that the process may open. Each connection takes one, and a replica that cannot
 * open a file of its data has to stop.
 */
record FileLimit(long files) {
  /** For the most tables that the log and the state keep open, the jars and the metrics port. */
  private static final long OWN_FILES = 3_000;

  private static final int PEERS_PART = 8;

  static final FileLimit OF_PROCESS = new FileLimit(ofProcess());

  private static long ofProcess() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 0
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  /** For the native API and etcd's together. */
  long clients() {
    return connections() - peers();
  }

  long peers() {
    return connections() / PEERS_PART;
  }

  private long connections() {
    return Math.max(files / 2, files - OWN_FILES);
  }
}
