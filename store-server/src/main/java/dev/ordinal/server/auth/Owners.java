package dev.ordinal.server.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.access.Rights;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the owners of sessions and leases, see {@link Ownership}. It runs on event loops, so no
 * lookup waits for a write.
 */
public final class Owners {
  private static final long SESSIONS_KNOWN_MAX = 10_000;

  private final Journal journal;

  /** The owner ID of each session, which never changes. Every commit looks it up. */
  private final Cache<Long, @Nullable Long> sessionOwners =
      Caffeine.newBuilder().maximumSize(SESSIONS_KNOWN_MAX).build();

  Owners(Journal journal) {
    this.journal = journal;
  }

  /** The command that records {@code identity} as the owner of a newly granted {@code lease}. */
  public static Command.Builder claim(String identity, long lease) {
    Key key = Ownership.leaseKey(identity, lease);
    Operation.Put put = new Operation.Put(key, Value.of(""), true, new Tenure.Leased(lease));
    return Command.newBuilder()
        .setTransaction(CommandEncoder.encode(Transaction.blind(List.of(put))));
  }

  boolean isSessionOfAnother(Principal who, long session) {
    Long owner = sessionOwners.get(session, this::ownerOfSession);
    return owner != null && owner != Ownership.NOBODY && owner != who.ownerId();
  }

  private @Nullable Long ownerOfSession(long session) {
    String name = journal.sessionName(session);
    return name == null ? null : Long.valueOf(Ownership.ofSession(name));
  }

  /**
   * Whether {@code identity} may use {@code lease}, or it does not exist. A lease from before
   * {@code access on} has no owner. Anyone who may write all its keys can use it.
   */
  boolean mayUse(String identity, Rights rights, long lease) {
    if (isLeaseOf(identity, lease)) {
      return true;
    }
    return journal.leasedKeys(lease, List.of(Ownership.LEASE_KEYS)).isEmpty()
        && journal.leasedKeys(lease, rights.gaps(Right.WRITE)).stream()
            .allMatch(key -> rights.allow(RequiredRight.of(Right.WRITE, key)));
  }

  public boolean isLeaseOf(String identity, long lease) {
    long now = journal.reader().lastOrder();
    return journal.reader().get(Ownership.leaseKey(identity, lease), now) != null;
  }
}
