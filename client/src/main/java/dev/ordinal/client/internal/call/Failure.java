package dev.ordinal.client.internal.call;

import dev.ordinal.client.OrdinalException;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, and how to retry it.
 *
 * @param leader host:port of the leader or of a more current replica, if the failure named one
 * @param retryAfterMillis the minimum delay that the store asked for; 0 for none
 */
public record Failure(
    Remedy remedy, OrdinalException cause, @Nullable String leader, long retryAfterMillis) {

  /** Whether the caller lacks a permission or a valid identity. */
  public boolean isRefusal() {
    return remedy == Remedy.NONE && cause.kind() == OrdinalException.Kind.REFUSED;
  }

  /** Whether the store refused a certificate or token that may have been renewed since. */
  public boolean needsRenewal() {
    return remedy == Remedy.WAIT && cause.kind() == OrdinalException.Kind.REFUSED;
  }

  /** Why a transaction was never sent, if this was the last failure before its deadline. */
  String problem() {
    if (remedy != Remedy.ASK_THE_LEADER) {
      return "no replica could be reached: " + cause.getMessage();
    }
    return leader == null
        ? "no leader was found in time: " + cause.getMessage()
        : "the leader at %s did not answer in time".formatted(leader);
  }

  public enum Remedy {
    /** Another replica leads, or none: nothing was done here. */
    ASK_THE_LEADER,
    /** This replica cannot serve the call, or is unreachable. */
    ASK_ANOTHER,
    /** This replica lags behind the requested order ID, and cannot tell whether that exists. */
    ASK_WHO_IS_AHEAD,
    /** Retry later: the store is overloaded, or a certificate or token must be renewed. */
    WAIT,
    /** The same call will fail the same way everywhere. */
    NONE
  }
}
