package dev.ordinal.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * What a process has used since its start, as Linux counts it (proc(5)).
 *
 * @param cpuMicros of all its threads, in the kernel too; counted in steps of 10 ms
 * @param endedChildrenCpuMicros of the children that have ended, and that it has waited for
 * @param residentBytes in memory now
 * @param anonymousBytes the part of that which is neither a mapped file nor shared memory
 * @param residentBytesMax the most that was in memory at any time
 */
record ProcessUsage(
    long cpuMicros,
    long endedChildrenCpuMicros,
    long residentBytes,
    long anonymousBytes,
    long residentBytesMax) {
  /** USER_HZ, which Linux shows to programs whatever the kernel's own clock is. */
  private static final long MICROS_A_TICK = 10_000;

  /** Throws {@link UncheckedIOException} if there is no such process. */
  static ProcessUsage of(long pid) {
    Path folder = Path.of("/proc", Long.toString(pid));
    try {
      return parse(
          Files.readString(folder.resolve("stat")), Files.readAllLines(folder.resolve("status")));

    } catch (NoSuchFileException e) {
      throw new UncheckedIOException("a replica has ended (process %d)".formatted(pid), e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read what process %d has used".formatted(pid), e);
    }
  }

  static ProcessUsage parse(String stat, List<String> status) {
    // The second field is the program's name, in which anything can stand.
    String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = Long.parseLong(afterName[11]) + Long.parseLong(afterName[12]);
    long childTicks = Long.parseLong(afterName[13]) + Long.parseLong(afterName[14]);
    return new ProcessUsage(
        ticks * MICROS_A_TICK,
        childTicks * MICROS_A_TICK,
        bytes(status, "VmRSS:"),
        bytes(status, "RssAnon:"),
        bytes(status, "VmHWM:"));
  }

  /** The size behind {@code name}, which is given in KiB; 0 if the line is missing. */
  static long bytes(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(name.length()).strip().split(" ", -1)[0])
        .mapToLong(kibibytes -> Long.parseLong(kibibytes) << 10)
        .findFirst()
        .orElse(0);
  }
}
