package dev.ordinal.client.internal.loop;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent identical requests into one. A caller never gets the answer to a request
 * that was sent before its call: while one is in flight, new callers share the next.
 */
public final class CoalescedRequest<T> {
  private final Supplier<CompletableFuture<T>> question;
  private boolean asking;

  /** The result of the next request; null if no caller waits for one. */
  private @Nullable CompletableFuture<T> next;

  /**
   * @param question sends a new request each time; never throws
   */
  public CoalescedRequest(Supplier<CompletableFuture<T>> question) {
    this.question = question;
  }

  /** The answer to a request that is sent after this call. */
  public CompletableFuture<T> ask() {
    CompletableFuture<T> mine;
    boolean first;
    synchronized (this) {
      if (next == null) {
        next = new CompletableFuture<>();
      }
      mine = next;
      first = !asking;
      asking = true;
    }
    if (first) {
      askForThoseWhoWait();
    }
    return mine.copy();
  }

  private void askForThoseWhoWait() {
    CompletableFuture<T> mine;
    synchronized (this) {
      mine = next;
      next = null;
      asking = mine != null;
    }
    if (mine != null) {
      var _ =
          question
              .get()
              .whenComplete((answer, failure) -> {
                askForThoseWhoWait();
                if (failure == null) {
                  mine.complete(answer);
                } else {
                  mine.completeExceptionally(failure);
                }
              });
    }
  }
}
