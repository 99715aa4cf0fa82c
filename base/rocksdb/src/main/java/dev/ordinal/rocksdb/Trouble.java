package dev.ordinal.rocksdb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** What RocksDB means by an error; its codes alone do not tell. */
public enum Trouble {
  /** A file is not what was written. */
  DAMAGED,
  /** A file that was written is not there. */
  MISSING,
  /** A file has a format that only newer programs read. */
  NEWER_FORMAT,
  /** The disk, or the system, refuses. */
  REFUSED;

  /**
   * The format of all tables that this program writes. RocksDB's default may be newer, and a
   * released version could not read such files after a rollback.
   */
  public static final int TABLE_FORMAT = 7;

  /** The next formats. A wrong bit in the present one makes none of them, but more, or less. */
  private static final int TABLE_FORMAT_PLAUSIBLE = 14;

  private static final String NOTHING_THERE = "create_if_missing is false";
  private static final Pattern UNKNOWN_FORMAT =
      Pattern.compile("unsupported format_version (\\d{1,9}) ");

  public static Trouble of(RocksDBException error) {
    Status status = error.getStatus();
    Status.Code code = status == null ? Status.Code.Undefined : status.getCode();
    if (code == Status.Code.Corruption) {
      return isNewer(String.valueOf(error.getMessage())) ? NEWER_FORMAT : DAMAGED;
    }
    // That a path was not found, RocksDB says by a sub-code that its Java classes do not know.
    boolean missing =
        status != null
            && status.getSubCode() == Status.SubCode.Undefined
            && code == Status.Code.IOError;
    boolean pointerMissing = String.valueOf(error.getMessage()).contains(NOTHING_THERE);
    return missing || pointerMissing ? MISSING : REFUSED;
  }

  private static boolean isNewer(String message) {
    Matcher unknown = UNKNOWN_FORMAT.matcher(message);
    if (!unknown.find()) {
      return false;
    }
    int format = Integer.parseInt(unknown.group(1));
    return format > TABLE_FORMAT && format <= TABLE_FORMAT_PLAUSIBLE;
  }

  /**
   * Whether {@code error}, of an attempt to open the database in {@code dir}, says that it is open
   * already. That its lock file cannot be opened, or that the file system has no locks, sounds much
   * the same.
   */
  public static boolean isInUse(RocksDBException error, Path dir) {
    String message = String.valueOf(error.getMessage());
    return message.contains("lock hold by current process")
        || (message.contains("/LOCK") && isLockedElsewhere(dir.resolve("LOCK")));
  }

  private static boolean isLockedElsewhere(Path file) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      return lock == null;
    } catch (IOException e) {
      return false;
    }
  }
}
