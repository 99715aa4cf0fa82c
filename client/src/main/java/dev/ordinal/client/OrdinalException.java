package dev.ordinal.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call other than a commit failed; a commit always returns an {@link Outcome} instead. The call
 * is safe to retry: it had no effect, or it is idempotent.
 */
public final class OrdinalException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final transient @Nullable RetainedRange retained;
  private final transient @Nullable HistoryId newHistory;

  /** An exception without a cause. */
  public OrdinalException(Kind kind, String message) {
    this(kind, message, null);
  }

  /** An exception that {@code cause} led to. */
  public OrdinalException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.retained = null;
    this.newHistory = null;
  }

  OrdinalException(
      String message, @Nullable RetainedRange retained, @Nullable HistoryId newHistory) {
    super(message);
    this.kind = Kind.OUT_OF_RANGE;
    this.retained = retained;
    this.newHistory = newHistory;
  }

  /** What has failed, which determines the remedy. */
  public Kind kind() {
    return kind;
  }

  /** With {@link Kind#OUT_OF_RANGE}: which order IDs are retained, if the store said it. */
  public Optional<RetainedRange> retained() {
    return Optional.ofNullable(retained);
  }

  /**
   * The store's present history, if a subscription ended because that has changed. Whatever the
   * program derived from earlier records may be wrong: read the state again.
   */
  public Optional<HistoryId> newHistory() {
    return Optional.ofNullable(newHistory);
  }

  /** The kind of failure, which determines the remedy. */
  public enum Kind {
    /** No replica could serve it: none is reachable, none leads, or all lag. Call again later. */
    UNAVAILABLE,
    /** No answer before the deadline. */
    TIMED_OUT,
    /** The store is overloaded. Retry later, at a lower rate. */
    OVERLOADED,
    /** The order ID is not retained or lies beyond the last one. Take a new snapshot. */
    OUT_OF_RANGE,
    /** The store refuses a valid request. The message says why, and what to do. */
    REFUSED,
    /** The call breaks a rule or a limit. Change it. */
    INVALID,
    /** The replica found its data damaged or different from the others'. */
    DATA_LOSS,
    /** The required lease has ended. Grant a new one. */
    LEASE_ENDED,
    /** The client or the mirror was closed. */
    CLOSED,
    /** Any other failure; see the message. */
    OTHER
  }
}
