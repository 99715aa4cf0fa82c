package dev.ordinal.client;

import java.time.Instant;
import java.util.Optional;

/**
 * When a transaction was accepted, and from whom. Records from before feature level 0.3 have
 * neither.
 *
 * @param time by the leader's wall clock, in milliseconds. It never falls from one record to the
 *     next, unless a clock was set back by more than a minute
 * @param caller an identity. Empty for an anonymous caller and for the store's own records. While
 *     access control is on, only subscribers with {@code admin} on all keys see it
 */
public record RecordStamp(Optional<Instant> time, Optional<String> caller) {
  public static final RecordStamp NONE = new RecordStamp(Optional.empty(), Optional.empty());
}
