package dev.ordinal.server.auth;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.access.LeaseUse;
import dev.ordinal.server.error.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leases as clients see them, in any protocol: each has an owner, whose row stays hidden. */
public final class LeaseAccess {
  private final Journal journal;
  private final Authorizer access;

  /**
   * What must accompany a grant.
   *
   * @param claim records the owner, in the same slot after the grant; null without access control
   * @param amounts the most that the grant adds to the caller's share
   */
  public record Grant(Command.@Nullable Builder claim, IdentityQuotas.Amounts amounts) {}

  public LeaseAccess(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
  }

  /** Throws {@link RequestFailure} if another identity owns {@code lease}. */
  public Grant authorizeGrant(@Nullable AuthorizedCall caller, long lease) {
    String owner = access.grantor(caller, lease);
    if (owner == null) {
      return new Grant(null, new IdentityQuotas.Amounts());
    }
    // A renewal has the claim too: the lease may end first, and the grant then makes a new one.
    return new Grant(
        Owners.claim(owner, lease),
        access.isLeaseOf(owner, lease)
            ? new IdentityQuotas.Amounts()
            : IdentityQuotas.Amounts.of(LeaseUse.ofLease(keysAfterGrant(owner, lease))));
  }

  /** A lease without an owner that is granted again passes to {@code owner} with its keys. */
  private List<Key> keysAfterGrant(String owner, long lease) {
    List<Key> keys = new ArrayList<>(List.of(Ownership.leaseKey(owner, lease)));
    LeaseImage present = journal.lease(lease);
    if (present != null) {
      keys.addAll(present.keys());
      keys.addAll(present.claims().keySet());
    }
    return keys;
  }

  /**
   * The lease as this replica has it; null if it does not exist. Throws {@link RequestFailure} if
   * another identity owns it.
   */
  public @Nullable LeaseImage find(@Nullable AuthorizedCall caller, long id) {
    access.requireLeases(caller, List.of(id));
    LeaseImage lease = journal.lease(id);
    if (lease == null) {
      return null;
    }
    List<Key> keys = lease.keys().stream().filter(key -> !Ownership.isLeaseKey(key)).toList();
    return new LeaseImage(lease.header(), keys, lease.claims());
  }

  /** The same without reading its keys. */
  public @Nullable LeaseHeader findHeader(@Nullable AuthorizedCall caller, long id) {
    access.requireLeases(caller, List.of(id));
    return journal.leaseHeader(id);
  }

  /** The IDs of the leases that clients granted, ascending. It blocks. */
  public List<Long> granted() {
    return journal.grantedLeases();
  }
}
