package dev.ordinal.journal.store;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * The state's disk failed or returned corrupt data, and the process must exit. Nothing is retried,
 * because the kernel may drop the pages that it could not write and report success the next time
 * (wiki.postgresql.org/wiki/Fsync_Errors).
 */
public final class StorageFailure extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /** What kind of failure, for the exit code. */
  public enum Kind {
    /** The disk refused: an I/O error, no space, a file too large. */
    STORAGE,
    /** The data is corrupt. */
    CORRUPT,
    /** A file can only be read by a newer program. */
    NEWER_FORMAT
  }

  private final Kind kind;

  public StorageFailure(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** For data that is missing or cannot be decoded, although RocksDB reported no error. */
  static StorageFailure unreadable(String what, String reason) {
    IllegalStateException cause = new IllegalStateException(reason);
    return new StorageFailure(Kind.CORRUPT, what + " cannot be read: " + reason, cause);
  }

  public Kind kind() {
    return kind;
  }
}
