package dev.ordinal.server.data;

import java.io.File;
import java.nio.file.Path;

/**
 * The file system that holds a data directory.
 *
 * @param freeBytes available to this process
 */
public record Volume(long sizeBytes, long freeBytes) {
  /** Stands for a file system that does not tell its size. It never limits the store. */
  private static final Volume UNKNOWN = new Volume(1L << 60, 1L << 60);

  /** The consensus log keeps at most this share of the disk for members that are behind. */
  private static final long LOG_SHARE = 8;

  static Volume of(Path dir) {
    File file = dir.toFile();
    long size = file.getTotalSpace();
    return size == 0 ? UNKNOWN : new Volume(size, file.getUsableSpace());
  }

  /** The most that the log may keep here for members that are behind. */
  public long logBytesMax() {
    return sizeBytes / LOG_SHARE;
  }
}
