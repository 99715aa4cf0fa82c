package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translates a request with writes to a transaction of the journal, and its refusal to etcd's
 * error.
 *
 * <p>A read of a compacted or future revision fails the whole request, if it is on the path that
 * the conditions choose. The journal knows no reads. So such a read becomes a put with a lease that
 * does not exist, and the refusal of that lease becomes the read's error.
 */
public final class KvSteps {
  private static final String KEYS_ALLOWED =
      "at most "
          + Limits.BULK_KEYS_MAX
          + " keys with "
          + (Limits.BULK_KEY_BYTES_MAX >> 20)
          + " MiB, and no setting raises that";

  private final long negativeLease;
  private final long compactedLease;
  private final long futureLease;

  /** {@code unusedLease} and the next two IDs must be positive, and never be granted. */
  public KvSteps(long unusedLease) {
    this.negativeLease = unusedLease;
    this.compactedLease = unusedLease + 1;
    this.futureLease = unusedLease + 2;
  }

  /** For a request that reads no revision of its own choice. */
  public Transaction of(KvOp request) {
    List<Step> steps = writes(List.of(request));
    return steps.getFirst() instanceof Operation.Put put
        ? Transaction.blind(List.of(put))
        : Transaction.conditional(steps);
  }

  /** For a request that may read the revisions from {@code oldest} through {@code latest}. */
  public Transaction of(KvOp request, long oldest, long latest) {
    List<Key> written = new ArrayList<>();
    request.forEach(op -> {
      if (op instanceof KvOp.Put put) {
        written.add(put.key());
      } else if (op instanceof KvOp.Delete delete) {
        written.add(delete.keys().start());
      }
    });
    // After all writes, because etcd reports their errors first. The caller may write this key.
    List<Step> steps = writes(List.of(request));
    steps.addAll(badReads(List.of(request), written.getFirst(), oldest, latest));
    return Transaction.conditional(steps);
  }

  /** Has one branch for every transaction, so that the outcome's path names them all. */
  private List<Step> writes(List<KvOp> ops) {
    List<Step> steps = new ArrayList<>(ops.size());
    for (KvOp op : ops) {
      switch (op) {
        case KvOp.Range _ -> {}
        case KvOp.Put put -> steps.add(put(put));
        case KvOp.Delete(KeyRange keys, _) ->
            steps.add(
                EtcdKeys.isOneKey(keys)
                    ? new Operation.Delete(keys.start(), true)
                    : new Operation.DeleteRange(keys, true));
        case KvOp.Txn txn ->
            steps.add(
                new Step.Branch(txn.conditions(), writes(txn.success()), writes(txn.failure())));
      }
    }
    return steps;
  }

  private Step put(KvOp.Put put) {
    Value value = put.value();
    Long lease = put.lease();
    Tenure tenure = lease == null ? null : tenure(lease);
    return value == null || tenure == null
        ? new Step.Update(put.key(), value, tenure)
        : new Operation.Put(put.key(), value, true, tenure);
  }

  private Tenure tenure(long lease) {
    return lease == 0 ? Tenure.FOREVER : new Tenure.Leased(lease < 0 ? negativeLease : lease);
  }

  private List<Step> badReads(List<KvOp> ops, Key key, long oldest, long latest) {
    List<Step> steps = new ArrayList<>();
    for (KvOp op : ops) {
      if (op instanceof KvOp.Range range) {
        EtcdError error = Revisions.objection(range.revision(), oldest, latest);
        if (error != null) {
          long lease = error == EtcdError.COMPACTED ? compactedLease : futureLease;
          steps.add(new Operation.Put(key, Value.of(""), true, new Tenure.Leased(lease)));
        }
      } else if (op instanceof KvOp.Txn txn) {
        List<Step> then = badReads(txn.success(), key, oldest, latest);
        List<Step> otherwise = badReads(txn.failure(), key, oldest, latest);
        if (!then.isEmpty() || !otherwise.isEmpty()) {
          steps.add(new Step.Branch(txn.conditions(), then, otherwise));
        }
      }
    }
    return steps;
  }

  /** The error for a refused transaction; null if it has no special one. */
  public @Nullable EtcdFailure failure(Outcome.Refused refused) {
    if (!(refused.groups().getFirst() instanceof GroupOutcome.Rejected(Refusal refusal))) {
      return null;
    }
    if (refusal instanceof Refusal.LeaseEnded(long lease)) {
      EtcdError other =
          lease == futureLease ? EtcdError.FUTURE_REVISION : EtcdError.LEASE_NOT_FOUND;
      return (lease == compactedLease ? EtcdError.COMPACTED : other).failure();
    }
    if (refusal instanceof Refusal.IsACounter(Key key)) {
      return EtcdFailure.own(
          Code.FAILED_PRECONDITION, key + " is a counter; delete it before you put a value");
    }
    if (refusal instanceof Refusal.OnPool pool) {
      // The caller's rights are not known here, so the text names no holders.
      return EtcdFailure.own(Code.FAILED_PRECONDITION, pool.withHolders(List.of()).text());
    }
    if (refusal instanceof Refusal.LeaseFull(long lease)) {
      return EtcdFailure.own(
          Code.RESOURCE_EXHAUSTED,
          lease == 0
              ? "the store has as many leased keys as its --profile allows; let some expire"
              : "a lease may have %s; use another lease".formatted(KEYS_ALLOWED));
    }
    if (refusal instanceof Refusal.RangeTooLarge _) {
      return EtcdFailure.own(
          Code.INVALID_ARGUMENT,
          "a request with writes may delete or compare %s; split it into smaller ranges"
              .formatted(KEYS_ALLOWED));
    }
    return refusal instanceof Refusal.GuardFailed ? EtcdError.KEY_NOT_FOUND.failure() : null;
  }
}
