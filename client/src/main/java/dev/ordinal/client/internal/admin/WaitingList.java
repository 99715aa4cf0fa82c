package dev.ordinal.client.internal.admin;

import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.WaitingCall;
import dev.ordinal.client.admin.WaitingCalls;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.proto.store.v1.ListWaitingReply;
import dev.ordinal.proto.store.v1.ListWaitingRequest;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Asks the leader for the calls that wait in its placer. */
final class WaitingList {
  private WaitingList() {}

  static WaitingCalls ask(Calls calls, @Nullable Key prefix, int limit) {
    if (limit < 1 || limit > WaitingCalls.LIMIT_MAX) {
      throw new IllegalArgumentException(
          "the limit must be from 1 to %d, but was %d".formatted(WaitingCalls.LIMIT_MAX, limit));
    }
    ListWaitingRequest.Builder request = ListWaitingRequest.newBuilder().setLimit(limit);
    if (prefix != null) {
      request.setPrefix(Internals.bytes(prefix));
    }
    ListWaitingReply reply =
        calls.ask(PlacerGrpc.getListWaitingMethod(), request.build(), Calls.Route.LEADER);
    return new WaitingCalls(
        reply.getCallsList().stream().map(WaitingList::call).toList(), reply.getTotal());
  }

  private static WaitingCall call(dev.ordinal.proto.store.v1.WaitingCall message) {
    return new WaitingCall(
        Internals.key(message.getKey()),
        message.getTasks(),
        message.getPriority(),
        message.getPosition(),
        message.getCaller(),
        Duration.ofMillis(message.getWaitedMillis()),
        Duration.ofMillis(message.getRemainingMillis()),
        message.getLacks(),
        message.getReservedList().stream().map(Internals::key).toList());
  }
}
