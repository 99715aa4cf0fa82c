package dev.ordinal.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a process uses together with its descendants. PostgreSQL does all its work in children. */
final class ProcessTree {
  private static final int ATTEMPTS_MAX = 5;

  private ProcessTree() {}

  /**
   * Includes the descendants that have ended. Throws {@link UncheckedIOException} if there is no
   * such process.
   */
  static long cpuMicros(long pid) {
    ProcessUsage root = ProcessUsage.of(pid);
    for (int attempt = 1; ; attempt++) {
      long living = usages(descendants(pid)).mapToLong(ProcessTree::withEndedChildren).sum();
      ProcessUsage before = root;
      root = ProcessUsage.of(pid);
      // A child that has ended meanwhile may have been counted twice.
      if (root.endedChildrenCpuMicros() == before.endedChildrenCpuMicros()
          || attempt == ATTEMPTS_MAX) {
        return living + withEndedChildren(root);
      }
    }
  }

  private static long withEndedChildren(ProcessUsage usage) {
    return usage.cpuMicros() + usage.endedChildrenCpuMicros();
  }

  /**
   * The resident memory of a single process. Of several, it is the sum of their proportional set
   * sizes, in which a page that they share counts once.
   */
  static long residentBytes(long pid) {
    List<Long> descendants = descendants(pid);
    ProcessUsage root = ProcessUsage.of(pid);
    if (descendants.isEmpty()) {
      return root.residentBytes();
    }
    List<Long> all = Stream.concat(Stream.of(pid), descendants.stream()).toList();
    return proportionalBytes(pid).isPresent()
        ? all.stream().mapToLong(each -> proportionalBytes(each).orElse(0L)).sum()
        : estimate(usages(all).toList());
  }

  /** Empty if the process has ended, or is another user's and this one may not trace it. */
  private static Optional<Long> proportionalBytes(long pid) {
    try {
      List<String> sums = Files.readAllLines(Path.of("/proc", Long.toString(pid), "smaps_rollup"));
      return Optional.of(ProcessUsage.bytes(sums, "Pss:"));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Assumes that the process with the most mapped files and shared memory has those of all. */
  static long estimate(List<ProcessUsage> all) {
    return all.stream().mapToLong(ProcessUsage::anonymousBytes).sum()
        + all.stream()
            .mapToLong(each -> each.residentBytes() - each.anonymousBytes())
            .max()
            .orElse(0);
  }

  private static List<Long> descendants(long pid) {
    return ProcessHandle.of(pid).stream()
        .flatMap(ProcessHandle::descendants)
        .map(ProcessHandle::pid)
        .toList();
  }

  private static Stream<ProcessUsage> usages(List<Long> pids) {
    return pids.stream()
        .mapMulti((pid, usages) -> {
          try {
            usages.accept(ProcessUsage.of(pid));
          } catch (UncheckedIOException _) {
            // It has ended, and its parent has its time.
          }
        });
  }
}
