package dev.ordinal.cli;

/** The exit codes of the verbs; {@code docs/reference/cli.md} has the table. */
public enum ExitCode {
  OK(0),
  /** The store refused the transaction: a conflict, a guard or a bound. */
  REFUSED(1),
  /** The arguments, or a file that they name, are invalid. Nothing was sent. */
  USAGE(2),
  /** No replica, or no leader, answered in time. No key was changed, but a setting may be. */
  UNAVAILABLE(3),
  /** The store is available, but a replica is down and {@code --strict} was given. */
  REPLICA_DOWN(3),
  /** A key that was asked for does not exist. */
  NOT_FOUND(4),
  /** It was sent, and no answer came: it may have taken effect. */
  UNKNOWN(5),
  /** A verification found that the store's content differs from what was acknowledged. */
  NOT_VERIFIED(6),
  /** The order ID is no longer retained, or has not been reached. */
  OUT_OF_RANGE(7),
  /** The store has reached its quota. Nothing was changed. */
  STORE_FULL(8),
  /** A bug in this program. */
  INTERNAL(70),
  /** The result could not be written, as on a full disk. */
  OUTPUT_LOST(74);

  private final int code;

  ExitCode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
