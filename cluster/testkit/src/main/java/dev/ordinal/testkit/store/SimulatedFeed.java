package dev.ordinal.testkit.store;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.RecordEncoder;
import dev.ordinal.journal.codec.RowCodec;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.rpc.subscribe.SubscribeCalls;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.InstantSource;

/** Sends the events of one subscription to its client. */
final class SimulatedFeed {

  private final SimulatedCall<?, ?> call;
  private final Subscription subscription;
  private final boolean keysOnly;
  private final InstantSource now;

  SimulatedFeed(
      Journal journal, SubscribeRequest request, SimulatedCall<?, ?> call, InstantSource now) {
    this.now = now;
    this.call = call;
    this.keysOnly = request.getKeysOnly();
    Selection selection = SubscribeCalls.selection(request);
    this.subscription =
        request.getInitialState()
            ? journal.feed().withState(selection, this::wake)
            : journal.feed().resume(request.getAfterOrder(), selection, this::wake);
    if (request.getThroughOrder() != 0) {
      subscription.endAt(request.getThroughOrder());
    }
    call.onEnd(subscription::close);
  }

  void wake() {
    call.link().feed(this::pump);
  }

  private void pump() {
    while (!call.hasEnded()) {
      FeedEvent event = subscription.next();
      if (event == null) {
        return;
      }
      call.replyEncoded(message(event));
      if (event instanceof FeedEvent.SnapshotRequired || subscription.isComplete()) {
        call.close(Status.OK, new Metadata());
        return;
      }
    }
  }

  private ByteString message(FeedEvent event) {
    SubscribeReply.Builder reply = SubscribeReply.newBuilder().setHistory(SimulatedLog.HISTORY);
    switch (event) {
      case FeedEvent.State(long order, var rows, boolean last) -> {
        var state = reply.getStateBuilder().setOrder(order).setLast(last);
        for (var row : rows) {
          long deadline = subscription.deadlineMillis(row.version(), now);
          state.addRows(RowCodec.toMessage(row, keysOnly, deadline));
        }
      }
      case FeedEvent.Records(var records) ->
          reply.setUnknownFields(
              RecordEncoder.replyFields(
                  records.stream().map(each -> RecordEncoder.sent(each, keysOnly, true)).toList()));
      case FeedEvent.Progress(long order) -> reply.getProgressBuilder().setOrder(order);
      case FeedEvent.SnapshotRequired(long floor, long lastOrder) ->
          reply.getSnapshotRequiredBuilder().setFloor(floor).setCurrentOrder(lastOrder);
    }
    return reply.build().toByteString();
  }
}
