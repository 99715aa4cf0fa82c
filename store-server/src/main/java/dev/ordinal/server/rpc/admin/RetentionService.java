package dev.ordinal.server.rpc.admin;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.RetentionCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.CollectionFigures;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.Collection;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.RetentionReply;
import dev.ordinal.proto.store.v1.SettingsChange;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.rpc.call.RpcCall;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The service {@code ordinal.store.v1.Retention}. */
public final class RetentionService {
  private final Journal journal;
  private final int node;

  public RetentionService(Journal journal, int node) {
    this.journal = journal;
    this.node = node;
  }

  public void change(ChangeRetentionRequest request, RpcCall<RetentionReply> call) {
    if (request.getChange().hasCountWrites()) {
      throw Errors.malformed("the leader raises the feature level by itself");
    }
    call.propose(
        List.of(
            request.hasSetQuota()
                ? setQuota(request)
                : Command.newBuilder().setRetention(request.getChange())),
        outcome -> {
          call.expect(Outcome.Retains.class, outcome);
          return present();
        });
  }

  private static Command.Builder setQuota(ChangeRetentionRequest request) {
    if (request.hasChange()) {
      throw Errors.malformed("a request changes retention or sets the quota, not both");
    }
    return Command.newBuilder()
        .setSettings(SettingsChange.newBuilder().setQuotaBytes(request.getSetQuota().getBytes()));
  }

  public RetentionReply present() {
    Head head = journal.head();
    CollectionFigures figures = journal.collection();
    RetentionReply.Builder reply =
        RetentionReply.newBuilder()
            .setNode(node)
            .setHistory(head.history())
            .setFloor(head.retention().floor())
            .setCurrentOrder(head.order().order())
            .setClockMillis(head.clock().millis())
            .setPolicy(RetentionCodec.toMessage(head.retention().policy()))
            .setCollection(
                Collection.newBuilder()
                    .setThrough(figures.through())
                    .setRemoved(figures.removed())
                    .setLongestWaitMicros(
                        TimeUnit.NANOSECONDS.toMicros(figures.longestWaitNanos())));
    for (Hold hold : head.retention().holds()) {
      var shown = reply.addHoldsBuilder().setName(hold.name()).setOrder(hold.order());
      if (hold.untilMillis() != Hold.UNTIL_RELEASED) {
        shown.setUntilMillis(hold.untilMillis());
      }
    }
    return reply.build();
  }
}
