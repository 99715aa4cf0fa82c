package dev.ordinal.client.admin;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls for those who operate a store. {@link OrdinalClient#admin} returns it. Its methods
 * throw {@link OrdinalException} on failure.
 */
public interface Admin {
  /** The status of the replica at {@code address} (host:port). */
  ReplicaStatus status(String address);

  /** {@link #status(String)} with the digest at {@code digestAt}. */
  ReplicaStatus status(String address, OrderId digestAt);

  /** Lists and changes the replicas of the store. */
  Membership membership();

  /** Shows and changes how much history the store retains. */
  Retention retention();

  /** Shows and changes the access rules. */
  AccessControl access();

  /** Lists and describes leases. */
  LeaseDirectory leases();

  /**
   * Lists the placers' calls that wait, of all clients, in the order in which they get capacity.
   *
   * @param prefix of the key of a call's first task; null for all calls. The caller needs the right
   *     {@code read} on it
   * @param limit the most calls to list
   * @throws IllegalArgumentException if the limit is not from 1 to {@link WaitingCalls#LIMIT_MAX}
   */
  WaitingCalls waitingCalls(@Nullable Key prefix, int limit);

  /**
   * Passes each record of {@code range} to {@code reader}, in order, and returns after the last
   * one. The reader runs on another thread, and never after this method has returned or thrown.
   * What it throws ends the call, and is thrown here; a checked exception is wrapped.
   *
   * @throws OrdinalException if the records are not retained, the caller lacks the right {@code
   *     subscribe}, {@code timeout} passes, the thread is interrupted, or the client is closed
   */
  void read(JournalRange range, Duration timeout, Consumer<JournalRecord> reader);
}
