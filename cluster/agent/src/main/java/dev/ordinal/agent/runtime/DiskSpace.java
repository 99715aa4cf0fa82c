package dev.ordinal.agent.runtime;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The state of the file system of a folder.
 *
 * @param totalBytes 0: the system does not tell
 */
record DiskSpace(Path folder, long freeBytes, long totalBytes) {
  private static final long FREE_MIB_MIN = 64;
  private static final int MIB_BITS = 20;
  private static final int SHORT_DIVISOR = 10;

  /** Measures the disk that has {@code folder}, or will have it. */
  static DiskSpace of(Path folder) {
    File present = nearest(folder).toFile();
    return new DiskSpace(folder, present.getUsableSpace(), present.getTotalSpace());
  }

  /** Why the agent cannot write to {@code folder}; empty: it can. */
  static Optional<String> obstacleToWriting(Path folder) {
    return Files.isWritable(nearest(folder))
        ? of(folder).impairment()
        : Optional.of(folder + " cannot be written");
  }

  private static Path nearest(Path folder) {
    Path path = folder.toAbsolutePath();
    return Files.exists(path) || path.getParent() == null ? path : nearest(path.getParent());
  }

  Optional<String> impairment() {
    return totalBytes > 0 && freeBytes < FREE_MIB_MIN << MIB_BITS
        ? Optional.of("the disk of %s has less than %d MiB free".formatted(folder, FREE_MIB_MIN))
        : Optional.empty();
  }

  /** Whether less than a tenth is free, or too little for tasks. */
  boolean isShort() {
    return freeBytes < totalBytes / SHORT_DIVISOR || impairment().isPresent();
  }
}
