package dev.ordinal.manager.catalog;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Turns failures of the store into errors of the API. */
@Internal
public final class StoreErrors {
  /** A full share of an identity has no kind of its own, only these names in its reason. */
  private static final Pattern NO_LEASE =
      Pattern.compile("LEASE_FULL|\\b(leases|leased-keys|lease-bytes)\\b");

  private static final String FULL = "The store is full: ";

  private StoreErrors() {}

  /** Returns whether a change has failed because it adds data to a full store. */
  public static boolean isFull(EcsException failure) {
    return String.valueOf(failure.getMessage()).startsWith(FULL);
  }

  /** Whether the store, or this identity's share of it, has no lease left. */
  public static boolean lacksLease(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        ? refused.refusals().stream()
            .anyMatch(each -> each.reason() instanceof RefusalReason.LeaseFull)
        : outcome instanceof Outcome.NotAccepted(_, String why) && NO_LEASE.matcher(why).find();
  }

  /** The same for the error of a change. */
  public static boolean lacksLease(EcsException failure) {
    return failure.isOfTheService()
        && NO_LEASE.matcher(String.valueOf(failure.getMessage())).find();
  }

  /** Returns the order ID of a change, or throws why it has none. */
  static long requireCommitted(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed committed -> committed.order().value();
      case Outcome.Refused refused when isAtLimit(refused) ->
          throw EcsException.client("The cluster has reached its limit.");
      case Outcome.NotAccepted full when full.isStoreFull() ->
          throw new EcsException(EcsException.Kind.SERVER, "%s%s", FULL, full.reason());
      case Outcome.Invalid(String why) -> throw refused(why);
      case Outcome.Refused refused when lacksLease(refused) ->
          throw unavailable("LEASE_FULL: " + refused);
      case Outcome other -> throw unavailable(other.toString());
    };
  }

  private static boolean isAtLimit(Outcome.Refused refused) {
    return refused.refusals().stream()
        .anyMatch(each -> each.reason() instanceof RefusalReason.OutOfBounds);
  }

  static EcsException failed(OrdinalException failure) {
    String why = String.valueOf(failure.getMessage());
    return failure.kind() == OrdinalException.Kind.REFUSED ? refused(why) : unavailable(why);
  }

  public static EcsException refused(String why) {
    return new EcsException(EcsException.Kind.SERVER, "The store refused: %s", why);
  }

  public static EcsException unavailable(String why) {
    return new EcsException(EcsException.Kind.SERVER, "The store did not answer: %s", why);
  }

  /** Returns the result of a read, or throws the error for its failure. */
  static <T> T await(CompletableFuture<T> read, Duration patience) {
    try {
      return read.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof OrdinalException known
          ? failed(known)
          : unavailable(String.valueOf(failure.getCause()));
    }
  }
}
