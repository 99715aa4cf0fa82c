package dev.ordinal.server.commit;

import com.google.common.collect.Multimap;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.access.LeaseUse;
import dev.ordinal.server.access.StoreKeys;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The access checks on a client's transaction: the store's reserved keys, its author's rights, and
 * its author's quota. Each throws {@link RequestFailure}.
 */
final class TransactionGate {
  private final Journal journal;
  private final Authorizer access;

  TransactionGate(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
  }

  /**
   * Checks the rights. It rewrites the transaction if a range deletion must skip the {@link
   * StoreKeys}.
   */
  CheckedCommand authorize(@Nullable AuthorizedCall author, Payload encoded, Command.Submit sent) {
    Transaction transaction = sent.transaction();
    boolean skipsKeys = StoreKeys.areWrittenBy(transaction);
    if (skipsKeys) {
      transaction = StoreKeys.skippedIn(transaction);
      requireNoStoreKeys(author, transaction);
    }
    access.requireRight(author, transaction);
    return skipsKeys
        ? encode(new Command.Submit(transaction, sent.judgedAt(), Ownership.NOBODY))
        : new CheckedCommand(encoded, sent);
  }

  private static void requireNoStoreKeys(@Nullable AuthorizedCall author, Transaction transaction) {
    if (StoreKeys.areWrittenBy(transaction)) {
      RequestFailure refusal = Errors.storeKeys();
      if (author != null) {
        AuditLog.refused(author.who(), author.method(), refusal.getMessage());
      }
      throw refusal;
    }
  }

  /** Decodes it again, as the followers will: it has grown, and may exceed a limit by now. */
  private static CheckedCommand encode(Command.Submit submit) {
    byte[] encoded = CommandEncoder.encode(submit);
    Command decoded = CommitPipeline.wellFormed(CommandCodec.decode(encoded));
    return new CheckedCommand(Payload.wrap(encoded), (Command.Submit) decoded);
  }

  /** Reserves the most that {@code checked} can add to its author's share, until it is answered. */
  IdentityQuotas.Reservation reserve(@Nullable AuthorizedCall author, CheckedCommand checked) {
    if (author == null || !access.isEnforced()) {
      return IdentityQuotas.Reservation.NONE;
    }
    Transaction transaction = checked.submit().transaction();
    access.shares().requireRoomForOutcome(author.who(), transaction.origin());
    LeaseUse use = LeaseUse.of(transaction, (_, _) -> false);
    if (use.keys() > 0 && !access.shares().hasRoom(author.who(), IdentityQuotas.Amounts.of(use))) {
      use = LeaseUse.of(transaction, attachments(transaction));
    }
    IdentityQuotas.Reservation pooled =
        use.keys() == 0 ? IdentityQuotas.Reservation.NONE : reserveOwnerless(author, transaction);
    try {
      return pooled.and(
          access.reserve(
              author,
              IdentityQuotas.Amounts.of(use)
                  .and(IdentityQuotas.Kind.TRANSACTIONS, 1)
                  .and(IdentityQuotas.Kind.TRANSACTION_BYTES, checked.encoded().length())));
    } catch (RequestFailure e) {
      pooled.release();
      throw e;
    }
  }

  /** Keys of leases without an owner count for no identity, so these leases have one share. */
  private IdentityQuotas.Reservation reserveOwnerless(
      AuthorizedCall author, Transaction transaction) {
    if (journal.holdingOf(Ownership.NOBODY).leases() == 0) {
      return IdentityQuotas.Reservation.NONE;
    }
    Map<Long, Boolean> ownerless = new HashMap<>();
    LeaseUse use =
        LeaseUse.ofGranted(
            transaction,
            lease -> ownerless.computeIfAbsent(lease, id -> isOwnerless(author.who(), id)),
            attachments(transaction));
    return use.keys() == 0
        ? IdentityQuotas.Reservation.NONE
        : access.reserve(author, Principal.OWNERLESS, IdentityQuotas.Amounts.of(use));
  }

  private boolean isOwnerless(Principal author, long lease) {
    return !access.isLeaseOf(author.name(), lease)
        && journal.leaseHeader(lease) != null
        && journal.leasedKeys(lease, List.of(Ownership.LEASE_KEYS)).isEmpty();
  }

  /**
   * Tells whether a lease has a key already. It reads the leases, which is slow, but it lets an
   * identity with a full share update its keys and return its claims.
   */
  private BiPredicate<Long, Key> attachments(Transaction transaction) {
    Multimap<Long, Key> named = LeaseUse.keysByLease(transaction);
    Function<Long, Set<Key>> read =
        lease ->
            new HashSet<>(
                journal.leasedKeys(lease, named.get(lease).stream().map(KeyRange::of).toList()));
    Map<Long, Set<Key>> attached = new HashMap<>();
    return (lease, key) -> attached.computeIfAbsent(lease, read).contains(key);
  }
}
