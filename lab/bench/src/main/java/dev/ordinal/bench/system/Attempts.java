package dev.ordinal.bench.system;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Repeats an optimistic write without a pause. */
public final class Attempts {
  private Attempts() {}

  /** {@code attempt} yields false after a conflict. Any failure ends the repetition. */
  public static CompletableFuture<?> untilOneSucceeds(
      Supplier<CompletableFuture<Boolean>> attempt) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    repeat(attempt, done);
    return done;
  }

  private static void repeat(
      Supplier<CompletableFuture<Boolean>> attempt, CompletableFuture<Boolean> done) {
    var _ =
        attempt
            .get()
            .whenComplete((succeeded, failure) -> {
              if (failure != null) {
                done.completeExceptionally(failure);
              } else if (succeeded) {
                done.complete(true);
              } else {
                repeat(attempt, done);
              }
            });
  }
}
