package dev.ordinal.server.etcd.watch;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.watch.plan.WatchAdmission;
import dev.ordinal.server.outbound.CallFlow;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Charges the watches of one call to its identity's share and to its connection's memory, and keeps
 * the rights that they need. Each watch costs constant time. For one thread.
 */
final class WatchCharges implements WatchAdmission {
  /** The heap of a watch beside its keys, estimated and rounded up. */
  private static final int WATCH_BYTES = 896;

  private static final IdentityQuotas.Amounts ONE_WATCH =
      IdentityQuotas.Amounts.of(IdentityQuotas.Kind.WATCHES, 1);

  private final Authorizer access;
  private final AuthorizedCall caller;
  private final CallFlow flow;
  private final Map<Long, IdentityQuotas.Reservation> shares = new HashMap<>();

  /** By watch ID. The thread that applies a change of the rules reads it too. */
  private final Map<Long, RequiredRight> needs = new ConcurrentHashMap<>();

  WatchCharges(Authorizer access, AuthorizedCall caller, CallFlow flow) {
    this.access = access;
    this.caller = caller;
    this.flow = flow;
    caller.asks(needs.values());
  }

  /** As in etcd, a watch without the right is refused, and the stream goes on. */
  @Override
  public @Nullable String admit(long id, KeyRange range) {
    RequiredRight right = new RequiredRight(Right.SUBSCRIBE, range);
    if (!has(right)) {
      AuditLog.refused(caller.who(), caller.method(), "it may not " + right);
      return EtcdError.PERMISSION_DENIED.text();
    }
    try {
      shares.put(id, access.take(caller.who(), ONE_WATCH));
    } catch (RequestFailure exhausted) {
      AuditLog.refused(caller.who(), caller.method(), exhausted.getMessage());
      return exhausted.getMessage();
    }
    flow.hold(bytesOf(range));
    needs.put(id, right);
    // A change of the rules since the first check may have missed this watch.
    if (!has(right)) {
      var _ = access.authorize(caller);
    }
    return null;
  }

  @Override
  public void release(long id) {
    flow.hold(-bytesOf(Objects.requireNonNull(needs.remove(id)).range()));
    Objects.requireNonNull(shares.remove(id)).release();
  }

  /** Returns all shares of a call that has failed. Its flow returns the heap when it ends. */
  void releaseAll() {
    shares.values().forEach(IdentityQuotas.Reservation::release);
    shares.clear();
    needs.clear();
  }

  private boolean has(RequiredRight right) {
    return !access.isEnforced() || access.policy().rights().of(caller.who().name()).allow(right);
  }

  private static long bytesOf(KeyRange range) {
    Key end = Objects.requireNonNullElse(range.end(), Key.EMPTY);
    return (long) WATCH_BYTES + range.start().length() + end.length();
  }
}
