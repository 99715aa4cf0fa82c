package dev.ordinal.client;

import dev.ordinal.common.Internal;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * How a key depended on leases at one order ID, for programs that copy rows. Each part is empty if
 * the store cannot tell, because a release before 0.10 answers, or has applied a later change.
 *
 * @param remainingMillis what was left of its lease or time to live; also empty if it had none
 * @param claimed what claims had added to a counter's value, modulo 2^64
 */
@Internal
public record LeaseTrace(OptionalLong remainingMillis, OptionalLong claimed) {
  /** For a key that depended on no lease. */
  public static final LeaseTrace NONE = new LeaseTrace(OptionalLong.empty(), OptionalLong.of(0));

  static final LeaseTrace UNKNOWN = new LeaseTrace(OptionalLong.empty(), OptionalLong.empty());

  /**
   * Asks the store of {@code client} about {@code keys}. Other keys map to {@link #NONE}. It needs
   * the right to read them, and throws {@link OrdinalException} as a read does.
   */
  public static Function<Key, LeaseTrace> of(
      OrdinalClient client, Snapshot at, Collection<Key> keys) {
    var found = ((StoreLeaseDirectory) client.leases()).trace(at, keys);
    return key -> found.getOrDefault(key, NONE);
  }

  /** Combines what two pages say of one key. */
  LeaseTrace and(LeaseTrace later) {
    return new LeaseTrace(
        remainingMillis.isPresent() ? remainingMillis : later.remainingMillis,
        claimed.isPresent() && later.claimed.isPresent()
            ? OptionalLong.of(claimed.getAsLong() + later.claimed.getAsLong())
            : OptionalLong.empty());
  }
}
