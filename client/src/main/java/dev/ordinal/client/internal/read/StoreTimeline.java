package dev.ordinal.client.internal.read;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.Timeline;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.FindMomentReply;
import dev.ordinal.proto.store.v1.FindMomentRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Instant;

/** Implements {@link Timeline} by the RPC {@code FindMoment}. */
public final class StoreTimeline implements Timeline {
  private static final Instant LAST = Instant.ofEpochMilli(Long.MAX_VALUE);

  private final Calls calls;

  public StoreTimeline(Calls calls) {
    this.calls = calls;
  }

  @Override
  public Span retained() {
    FindMomentReply reply = ask(FindMomentRequest.newBuilder());
    return new Span(
        new HistoryId(reply.getHistory()), moment(reply.getOldest()), moment(reply.getLatest()));
  }

  @Override
  public StoreMoment at(OrderId order) {
    return moment(ask(FindMomentRequest.newBuilder().setOrder(order.value())).getFound());
  }

  @Override
  public StoreMoment at(Instant time) {
    FindMomentReply reply = ask(FindMomentRequest.newBuilder().setTimeMillis(millis(time)));
    StoreMoment oldest = moment(reply.getOldest());
    RetainedRange retained =
        new RetainedRange(oldest.order(), OrderId.of(reply.getLatest().getOrder()));
    if (!reply.hasFound()) {
      throw Errors.outOfRange(
          "the state at %s is no longer retained: the oldest moment is %s".formatted(time, oldest),
          retained);
    }
    StoreMoment found = moment(reply.getFound());
    if (found.time().isEmpty() && !found.order().equals(OrderId.NONE)) {
      throw Errors.outOfRange(
          ("the state at %s is not known: the records through order ID %s have no time, because"
                  + " Ordinal 0.2 or older has stored them; choose one by its order ID")
              .formatted(time, found.order()),
          retained);
    }
    return found;
  }

  private static long millis(Instant time) {
    if (time.isBefore(Instant.EPOCH)) {
      return 0;
    }
    return time.isAfter(LAST) ? Long.MAX_VALUE : time.toEpochMilli();
  }

  private FindMomentReply ask(FindMomentRequest.Builder request) {
    return calls.ask(StoreGrpc.getFindMomentMethod(), request.build(), Calls.Route.ANY);
  }

  private static StoreMoment moment(dev.ordinal.proto.store.v1.Moment message) {
    return new StoreMoment(OrderId.of(message.getOrder()), RowCodec.time(message.getTimeMillis()));
  }
}
