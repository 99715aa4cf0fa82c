package dev.ordinal.server.rpc.lease;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.read.LeaseTracer;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.KeyTrace;
import dev.ordinal.proto.store.v1.LeaseTraceCursor;
import dev.ordinal.proto.store.v1.LeaseTraceReply;
import dev.ordinal.proto.store.v1.LeaseTraceRequest;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.rpc.read.PageReader;
import dev.ordinal.server.rpc.read.ReadQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The method {@code Lease.Trace}. */
public final class TraceCalls {
  private final Journal journal;

  public TraceCalls(Journal journal) {
    this.journal = journal;
  }

  public void trace(LeaseTraceRequest request, RpcCall<LeaseTraceReply> call) {
    if (request.getKeysCount() > ReadQuery.KEYS_MAX) {
      throw Errors.limit("keys of a read", request.getKeysCount(), ReadQuery.KEYS_MAX);
    }
    List<Key> keys = ReadQuery.keys(request.getKeysList());
    call.admit();
    call.read(
        ReadConsistency.LINEARIZABLE,
        request.getHistory(),
        _ -> call.inPool(TrafficClass.PAGE, () -> call.answer(page(keys, request))));
  }

  private LeaseTraceReply page(List<Key> keys, LeaseTraceRequest request) {
    long at = reached(request.getAt());
    LeaseTracer.Page page = journal.leaseTracer().trace(keys, at, cursor(request));
    LeaseTraceReply.Builder reply = LeaseTraceReply.newBuilder();
    for (Key key : keys) {
      KeyTrace.Builder trace = KeyTrace.newBuilder();
      Long remaining = page.remainingMillis().get(key);
      long claimed = page.claimed().getOrDefault(key, 0L);
      boolean isUnknown = page.claimsUnknown().contains(key);
      if (remaining != null) {
        trace.setRemainingMillis(remaining);
      }
      if (remaining != null || claimed != 0 || isUnknown) {
        reply.addKeys(
            trace.setKey(PageReader.bytes(key)).setClaimed(claimed).setClaimsUnknown(isUnknown));
      }
    }
    if (page.next() instanceof LeaseTracer.Cursor(long after, long through)) {
      reply.getContinuationBuilder().setAfterOrder(after).setThroughOrder(through);
    }
    return reply.build();
  }

  private LeaseTracer.@Nullable Cursor cursor(LeaseTraceRequest request) {
    if (!request.hasContinuation()) {
      return null;
    }
    LeaseTraceCursor sent = request.getContinuation();
    if (sent.getAfterOrder() < request.getAt() || sent.getThroughOrder() <= sent.getAfterOrder()) {
      throw Errors.malformed("the continuation is not from a reply to this request");
    }
    return new LeaseTracer.Cursor(sent.getAfterOrder(), reached(sent.getThroughOrder()));
  }

  private long reached(long order) {
    Head head = journal.head();
    if (order < 0 || order > head.order().order()) {
      throw Errors.beyondHead(order, head);
    }
    return order;
  }
}
