package dev.ordinal.client;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A call other than a commit failed; a commit always returns an {@link Outcome} instead. The call
 * is safe to retry: it had no effect, or it is idempotent.
 */
public final class OrdinalException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final transient @Nullable RetainedRange retained;
  private transient @Nullable HistoryId newHistory;

  OrdinalException(Kind kind, String message) {
    super(message);
    this.kind = kind;
    this.retained = null;
  }

  OrdinalException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.retained = null;
  }

  /** An order ID that is outside of {@code retained}, as far as that is known. */
  OrdinalException(String message, @Nullable RetainedRange retained) {
    super(message);
    this.kind = Kind.OUT_OF_RANGE;
    this.retained = retained;
  }

  /** The store has the history {@code present}, and the caller's order IDs are of {@code known}. */
  static OrdinalException historyChanged(
      HistoryId known, HistoryId present, @Nullable RetainedRange retained) {
    OrdinalException changed =
        new OrdinalException(
            ("the store has a new history: the history is %s and was %s. It was restored from a"
                    + " backup, recovered or replaced, so transactions may have been lost")
                .formatted(present, known),
            retained);
    changed.newHistory = present;
    return changed;
  }

  /** Ends a wait, and sets the thread's interrupt flag again. */
  static OrdinalException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new OrdinalException(Kind.TIMED_OUT, "interrupted while waiting", cause);
  }

  /** Unwraps the failure of one of this client's futures. */
  static OrdinalException of(Throwable failure) {
    if (failure instanceof OrdinalException known) {
      return known;
    }
    boolean isWrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    Throwable cause = failure.getCause();
    if (isWrapper && cause != null) {
      return of(cause);
    }
    return new OrdinalException(Kind.OTHER, String.valueOf(failure), failure);
  }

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
