package dev.ordinal.client.internal.loop;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.RetainedRange;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Makes the exceptions that several parts of the client throw. */
public final class Errors {
  private Errors() {}

  /** An order ID that is outside of {@code retained}, as far as that is known. */
  public static OrdinalException outOfRange(String message, @Nullable RetainedRange retained) {
    return Internals.outOfRange(message, retained, null);
  }

  /** The store has the history {@code present}, and the caller's order IDs are of {@code known}. */
  public static OrdinalException historyChanged(
      HistoryId known, HistoryId present, @Nullable RetainedRange retained) {
    return Internals.outOfRange(
        ("the store has a new history: the history is %s and was %s. It was restored from a"
                + " backup, recovered or replaced, so transactions may have been lost")
            .formatted(present, known),
        retained,
        present);
  }

  /** Ends a wait, and sets the thread's interrupt flag again. */
  public static OrdinalException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new OrdinalException(
        OrdinalException.Kind.TIMED_OUT, "interrupted while waiting", cause);
  }

  /** Unwraps the failure of one of this client's futures. */
  public static OrdinalException of(Throwable failure) {
    if (failure instanceof OrdinalException known) {
      return known;
    }
    boolean isWrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    Throwable cause = failure.getCause();
    if (isWrapper && cause != null) {
      return of(cause);
    }
    return new OrdinalException(OrdinalException.Kind.OTHER, String.valueOf(failure), failure);
  }
}
