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
 * @param residentBytes in memory now
 * @param residentBytesMax the most that was in memory at any time
 */
record ProcessUsage(long cpuMicros, long residentBytes, long residentBytesMax) {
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
    return new ProcessUsage(
        ticks * MICROS_A_TICK, number(status, "VmRSS:") << 10, number(status, "VmHWM:") << 10);
  }

  /** The number behind {@code name}; 0 if the line is missing. */
  private static long number(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(name.length()).strip().split(" ", -1)[0])
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(0);
  }
}
