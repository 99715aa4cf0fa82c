package dev.ordinal.client.admin;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lists and describes leases, for operators. Methods throw {@link OrdinalException} on failure. */
public interface LeaseDirectory {
  /** The IDs of all leases, ascending. It needs the right {@code admin} on all keys. */
  List<Long> ids();

  /** The state of a lease; empty if it has ended or never existed. */
  Optional<LeaseInfo> describe(long id);

  /**
   * How {@code keys} depended on leases at the order ID of {@code at}. Other keys map to {@link
   * LeaseTrace#NONE}. It needs the right to read them.
   */
  Function<Key, LeaseTrace> trace(Snapshot at, Collection<Key> keys);
}
