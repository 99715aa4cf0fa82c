package dev.ordinal.client;

import java.util.List;
import java.util.Optional;

/** Lists and describes leases, for operators. Methods throw {@link OrdinalException} on failure. */
public interface LeaseDirectory {
  /** The IDs of all leases, ascending. It needs the right {@code admin} on all keys. */
  List<Long> ids();

  /** The state of a lease; empty if it has ended or never existed. */
  Optional<LeaseInfo> describe(long id);
}
