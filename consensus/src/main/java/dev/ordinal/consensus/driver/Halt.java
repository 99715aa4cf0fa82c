package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.InvariantViolation;
import dev.ordinal.consensus.log.LogFailure;

/**
 * Ends the process when a replica cannot continue safely. Production calls {@link Runtime#halt},
 * which runs no shutdown hook that could still write.
 */
@FunctionalInterface
public interface Halt {
  /** Called at most once per driver, on the thread that failed. The failure is already logged. */
  void halt(Reason reason, Throwable failure);

  /** The cause, and its exit code. */
  enum Reason {
    /** The log has a file that only a newer program reads. */
    NEWER_FORMAT(13),
    /** An unexpected exception. */
    UNEXPECTED(70),
    /** An invariant of the protocol is violated. */
    INVARIANT(71),
    /** The log's disk returned an error. */
    STORAGE(74),
    /** The log is corrupt. */
    CORRUPT_LOG(75);

    private final int exitCode;

    Reason(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }

    static Reason of(Throwable failure) {
      return switch (failure) {
        case InvariantViolation _ -> INVARIANT;
        case LogFailure log ->
            switch (log.kind()) {
              case STORAGE -> STORAGE;
              case CORRUPT -> CORRUPT_LOG;
              case NEWER_FORMAT -> NEWER_FORMAT;
            };
        // The JVM throws this for an I/O error on a memory-mapped file.
        case InternalError _ -> STORAGE;
        default -> UNEXPECTED;
      };
    }
  }
}
