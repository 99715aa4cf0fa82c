package dev.ordinal.manager.catalog;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.model.EcsException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Finds out whether a program that starts can read and write the clusters. */
final class StartupChecks {
  /** Each read takes up to the client's read timeout, 10 s by default. */
  private static final int START_READS_MAX = 6;

  private StartupChecks() {}

  /** See {@link ClusterStore#currentAtStart}. */
  static Catalog firstRead(Mirror mirror, Function<CompletableFuture<Mirror.View>, Catalog> await) {
    for (int reads = 1; ; reads++) {
      CompletableFuture<Mirror.View> view = mirror.awaitCurrent();
      try {
        return await.apply(view);
      } catch (EcsException failure) {
        if (reads == START_READS_MAX || !isTimeout(view.exceptionNow())) {
          throw failure;
        }
      }
    }
  }

  private static boolean isTimeout(Throwable failure) {
    return failure instanceof TimeoutException
        || (failure instanceof OrdinalException known
            && known.kind() == OrdinalException.Kind.TIMED_OUT);
  }

  /** Why this identity may not write; empty if it may. */
  static Optional<String> whyNotWritable(OrdinalClient client) {
    // The store checks rights before guards, and these guards never hold together.
    Key key = Keys.SCHEDULERS.key("any");
    Transaction never =
        Transaction.blind()
            .require(Guard.exists(key))
            .require(Guard.absent(key))
            .delete(key)
            .build();

    return client.commit(never) instanceof Outcome.Invalid(String why)
        ? Optional.of(why)
        : Optional.empty();
  }
}
