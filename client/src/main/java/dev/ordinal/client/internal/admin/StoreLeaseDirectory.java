package dev.ordinal.client.internal.admin;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.LeaseDirectory;
import dev.ordinal.client.admin.LeaseInfo;
import dev.ordinal.client.admin.LeaseTrace;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.proto.store.v1.KeyTrace;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseListRequest;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveReply;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveRequest;
import dev.ordinal.proto.store.v1.LeaseTraceReply;
import dev.ordinal.proto.store.v1.LeaseTraceRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Implements {@link LeaseDirectory}. It asks the leader, which alone knows of renewals. */
final class StoreLeaseDirectory implements LeaseDirectory {
  /** The keys of one request, which the store limits to 64 KiB. */
  private static final int TRACED_BYTES_MAX = 56 << 10;

  /** Covers a key's tag and length, and keeps a request below 4,096 keys. */
  private static final int KEY_OVERHEAD_BYTES = 16;

  private static final LeaseTrace UNKNOWN =
      new LeaseTrace(OptionalLong.empty(), OptionalLong.empty());

  private final Calls calls;

  StoreLeaseDirectory(Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Long> ids() {
    return calls
        .ask(LeaseGrpc.getListMethod(), LeaseListRequest.getDefaultInstance(), Calls.Route.LEADER)
        .getLeasesList();
  }

  @Override
  public Optional<LeaseInfo> describe(long id) {
    LeaseTimeToLiveRequest request =
        LeaseTimeToLiveRequest.newBuilder().setLease(id).setKeys(true).build();
    try {
      return Optional.of(
          info(id, calls.ask(LeaseGrpc.getTimeToLiveMethod(), request, Calls.Route.LEADER)));
    } catch (OrdinalException e) {
      // The request is always well-formed, so this is the store's NOT_FOUND.
      if (e.kind() == OrdinalException.Kind.INVALID) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public Function<Key, LeaseTrace> trace(Snapshot at, Collection<Key> keys) {
    Map<Key, LeaseTrace> found = new HashMap<>();
    Iterator<Key> left = new HashSet<>(keys).iterator();
    while (left.hasNext()) {
      LeaseTraceRequest.Builder request =
          LeaseTraceRequest.newBuilder().setAt(at.order().value()).setHistory(at.history().value());
      int bytes = 0;
      while (bytes < TRACED_BYTES_MAX && left.hasNext()) {
        ByteString key = Internals.bytes(left.next());
        request.addKeys(key);
        bytes += key.size() + KEY_OVERHEAD_BYTES;
      }
      try {
        addPages(request, found);
      } catch (OrdinalException e) {
        // The request is always well-formed, so the replica is too old to know the call.
        if (e.kind() != OrdinalException.Kind.INVALID) {
          throw e;
        }
        request.getKeysList().forEach(key -> found.put(Internals.key(key), UNKNOWN));
      }
    }
    return key -> found.getOrDefault(key, LeaseTrace.NONE);
  }

  private void addPages(LeaseTraceRequest.Builder request, Map<Key, LeaseTrace> found) {
    LeaseTraceReply reply;
    do {
      reply = calls.ask(LeaseGrpc.getTraceMethod(), request.build(), Calls.Route.LEADER);
      for (KeyTrace each : reply.getKeysList()) {
        found.merge(Internals.key(each.getKey()), decode(each), StoreLeaseDirectory::combine);
      }
      request.setContinuation(reply.getContinuation());
    } while (reply.hasContinuation());
  }

  /** Combines what two pages say of one key. */
  private static LeaseTrace combine(LeaseTrace first, LeaseTrace later) {
    return new LeaseTrace(
        first.remainingMillis().isPresent() ? first.remainingMillis() : later.remainingMillis(),
        first.claimed().isPresent() && later.claimed().isPresent()
            ? OptionalLong.of(first.claimed().getAsLong() + later.claimed().getAsLong())
            : OptionalLong.empty());
  }

  private static LeaseTrace decode(KeyTrace sent) {
    return new LeaseTrace(
        sent.hasRemainingMillis()
            ? OptionalLong.of(sent.getRemainingMillis())
            : OptionalLong.empty(),
        sent.getClaimsUnknown() ? OptionalLong.empty() : OptionalLong.of(sent.getClaimed()));
  }

  private static LeaseInfo info(long id, LeaseTimeToLiveReply reply) {
    return new LeaseInfo(
        id,
        Duration.ofMillis(reply.getTtlMillis()),
        Duration.ofMillis(reply.getRemainingMillis()),
        reply.getKeysList().stream().map(key -> Internals.key(key)).toList(),
        reply.getClaimsList().stream()
            .map(claim -> new LeaseInfo.Claim(Internals.key(claim.getKey()), claim.getAmount()))
            .toList());
  }
}
