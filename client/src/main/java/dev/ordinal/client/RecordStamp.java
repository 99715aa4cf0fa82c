package dev.ordinal.client;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata of a record from feature level 0.3 on: the time of its transaction, its caller, and
 * the leases of its values. Earlier records have none of these.
 *
 * @param time by the leader's wall clock, in milliseconds. It never falls from one record to the
 *     next, unless a clock was set back by more than a minute
 * @param caller an identity. Empty for an anonymous caller and for the store's own records. While
 *     access control is on, only subscribers with {@code admin} on all keys see it
 * @param leases the lease ID of each changed key that has one, negative for a time to live
 */
public record RecordStamp(Optional<Instant> time, Optional<String> caller, Map<Key, Long> leases) {
  public static final RecordStamp NONE = new RecordStamp(Optional.empty(), Optional.empty());

  public RecordStamp {
    leases = Map.copyOf(leases);
  }

  /** The stamp of a record without leased values. */
  public RecordStamp(Optional<Instant> time, Optional<String> caller) {
    this(time, caller, Map.of());
  }
}
