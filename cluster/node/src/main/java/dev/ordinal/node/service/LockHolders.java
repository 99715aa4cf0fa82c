package dev.ordinal.node.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the processes of a node by the lock that they have open. Files with process IDs would be
 * stale after a reboot, and missing on a full disk.
 */
record LockHolders(Path lock) {
  private static final String DESCRIPTOR = "fd/9";

  /** Each stands before the processes that it would start again, and the replica after the rest. */
  List<ProcessHandle> all() {
    try {
      long _ = Files.size(lock);
    } catch (AccessDeniedException e) {
      throw new UncheckedIOException(lock + " is closed to this user; run this as its owner", e);
    } catch (IOException neverStarted) {
      return List.of();
    }
    Map<ProcessHandle, Long> depths =
        ProcessHandle.allProcesses()
            .filter(this::includes)
            .collect(Collectors.toMap(each -> each, this::depth));
    List<ProcessHandle> last =
        depths.keySet().stream()
            .filter(each -> runs(each, NodeProcess.REPLICA))
            .flatMap(replica -> Stream.concat(replica.parent().stream(), Stream.of(replica)))
            .toList();
    return depths.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .sorted(Comparator.comparing(last::contains))
        .toList();
  }

  Optional<ProcessHandle> find(NodeProcess which) {
    return all().stream().filter(each -> runs(each, which)).findFirst();
  }

  /** False for a process that has ended. */
  boolean includes(ProcessHandle process) {
    try {
      // Following a stranger's descriptor could hang on a dead network file system.
      Path descriptor = about(process, DESCRIPTOR);
      return Files.readSymbolicLink(descriptor).endsWith(lock.getFileName())
          && Files.isSameFile(descriptor, lock);
    } catch (IOException gone) {
      return false;
    }
  }

  private long depth(ProcessHandle process) {
    return process.parent().filter(this::includes).map(parent -> depth(parent) + 1).orElse(0L);
  }

  /** {@link ProcessHandle#info} gives no arguments of a long command line. */
  private static boolean runs(ProcessHandle process, NodeProcess which) {
    try {
      String line = Files.readString(about(process, "cmdline"), StandardCharsets.ISO_8859_1);
      return which.isStartedBy(List.of(line.split("\0", -1)));
    } catch (IOException gone) {
      return false;
    }
  }

  private static Path about(ProcessHandle process, String file) {
    return Path.of("/proc", Long.toString(process.pid()), file);
  }
}
