package dev.ordinal.client.admin;

import java.util.OptionalLong;

/**
 * How a key depended on leases at one order ID, for programs that copy rows. Each part is empty if
 * the store cannot tell, as for a moment before its upgrade to feature level 0.10.
 *
 * @param remainingMillis what was left of its lease or time to live; also empty if it had none
 * @param claimed what claims had added to a counter's value, modulo 2^64
 */
public record LeaseTrace(OptionalLong remainingMillis, OptionalLong claimed) {
  /** For a key that depended on no lease. */
  public static final LeaseTrace NONE = new LeaseTrace(OptionalLong.empty(), OptionalLong.of(0));
}
