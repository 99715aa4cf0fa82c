package dev.ordinal.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads how much a block device has written. The counter of a process would be several times too
 * high, because it counts a whole folio of the page cache for each small synced write.
 */
final class DeviceWrites {
  private static final int SECTOR_BYTES = 512;

  /** The index of "sectors written" in a line of {@code /proc/diskstats}. */
  private static final int WRITTEN = 9;

  private DeviceWrites() {}

  /** The bytes since the boot, for the device of {@code folder}; 0 if it has none, as in tmpfs. */
  static long of(Path folder) {
    try {
      long device = (long) Files.getAttribute(folder, "unix:dev");
      return parse(Files.readAllLines(Path.of("/proc/diskstats")), device);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read what the device of %s has written".formatted(folder), e);
    }
  }

  /** {@code device} is encoded as by makedev(3). */
  static long parse(List<String> diskstats, long device) {
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    return diskstats.stream()
        .map(line -> line.strip().split(" +", -1))
        .filter(fields -> Long.parseLong(fields[0]) == major && Long.parseLong(fields[1]) == minor)
        .mapToLong(fields -> Long.parseLong(fields[WRITTEN]) * SECTOR_BYTES)
        .sum();
  }
}
