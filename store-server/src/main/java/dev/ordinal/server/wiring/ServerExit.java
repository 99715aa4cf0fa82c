package dev.ordinal.server.wiring;

import dev.ordinal.common.ListenFailure;
import dev.ordinal.consensus.core.InvariantViolation;
import dev.ordinal.consensus.driver.StateMismatch;
import dev.ordinal.consensus.log.DirectoryRefused;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.journal.store.StateRefused;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.data.Damage;
import dev.ordinal.server.data.Part;
import dev.ordinal.server.data.Replacement;
import java.io.UncheckedIOException;

/** The exit codes of a server. */
public enum ServerExit {
  /** Stopped as asked. */
  OK(0),
  /** An argument or a configuration is wrong. */
  USAGE(2),
  /** The heap is full. The JVM itself exits with this code. */
  OUT_OF_MEMORY(3),
  /** The data directory was never formatted. */
  UNFORMATTED(10),
  /** The directory to format is not empty. */
  NOT_EMPTY(11),
  /** The data directory belongs to another cluster or node, or to a replaced history. */
  OTHER_OWNER(12),
  /** The data directory was written by another version, in a format that this one cannot read. */
  OTHER_FORMAT(13),
  /** Another process has the data directory open. */
  IN_USE(14),
  /** The log is corrupt or lost, and no other member is known to recover from. */
  DAMAGED(15),
  /** An address cannot be listened on, or dialled from. */
  CANNOT_LISTEN(16),
  /** The state is lost, the log is truncated, and no other member is known to have a snapshot. */
  STATE_DAMAGED(17),
  /** An unexpected failure. */
  UNEXPECTED(70),
  /** An invariant of the protocol was violated. */
  INVARIANT(71),
  /** A disk operation failed: no space, an I/O error, a failed sync. */
  STORAGE(74),
  /** The disk returned corrupt data. */
  CORRUPT(75);

  private final int code;

  ServerExit(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static ServerExit of(Throwable failure) {
    return switch (failure) {
      case ConfigRefused _ -> USAGE;
      case Replacement.Replaced _ -> OTHER_OWNER;
      case DirectoryRefused refused -> of(refused.reason());
      case StateRefused refused -> of(refused.reason());
      case Damage damage -> damage.part() == Part.LOG ? DAMAGED : STATE_DAMAGED;
      case StateMismatch _ -> DAMAGED;
      case ListenFailure _ -> CANNOT_LISTEN;
      case LogFailure log -> of(log.kind());
      case StorageFailure state -> of(state.kind());
      case UncheckedIOException _ -> STORAGE;
      case InvariantViolation _ -> INVARIANT;
      case OutOfMemoryError _ -> OUT_OF_MEMORY;
      default -> UNEXPECTED;
    };
  }

  /** Whether a person can act on the message alone, without a stack trace. */
  public boolean isExplained() {
    return this != UNEXPECTED && this != INVARIANT;
  }

  private static ServerExit of(LogFailure.Kind kind) {
    return switch (kind) {
      case STORAGE -> STORAGE;
      case CORRUPT -> CORRUPT;
      case NEWER_FORMAT -> OTHER_FORMAT;
    };
  }

  private static ServerExit of(StorageFailure.Kind kind) {
    return switch (kind) {
      case STORAGE -> STORAGE;
      case CORRUPT -> CORRUPT;
      case NEWER_FORMAT -> OTHER_FORMAT;
    };
  }

  private static ServerExit of(DirectoryRefused.Reason reason) {
    return switch (reason) {
      case UNFORMATTED -> UNFORMATTED;
      case NOT_EMPTY -> NOT_EMPTY;
      case OTHER_OWNER -> OTHER_OWNER;
      case OTHER_FORMAT -> OTHER_FORMAT;
      case UNREADABLE -> DAMAGED;
      case IN_USE -> IN_USE;
    };
  }

  private static ServerExit of(StateRefused.Reason reason) {
    return switch (reason) {
      case UNFORMATTED -> UNFORMATTED;
      case NOT_EMPTY -> NOT_EMPTY;
      case OTHER_OWNER -> OTHER_OWNER;
      case NEWER_FORMAT -> OTHER_FORMAT;
      case IN_USE -> IN_USE;
      case DAMAGED -> DAMAGED;
    };
  }
}
