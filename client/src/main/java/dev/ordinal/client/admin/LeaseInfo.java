package dev.ordinal.client.admin;

import dev.ordinal.client.Key;
import java.time.Duration;
import java.util.List;

/**
 * The state of a lease.
 *
 * @param remaining the time until it ends, unless it is renewed
 * @param keys the keys that are deleted when it ends
 * @param claims the amounts that are taken back from counters when it ends
 */
public record LeaseInfo(
    long id, Duration ttl, Duration remaining, List<Key> keys, List<Claim> claims) {
  public LeaseInfo {
    keys = List.copyOf(keys);
    claims = List.copyOf(claims);
  }

  /** The sum that a lease has added to a counter. */
  public record Claim(Key counter, long amount) {}
}
