package dev.ordinal.server.rpc.read;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.read.MomentReader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.proto.store.v1.FindMomentReply;
import dev.ordinal.proto.store.v1.FindMomentRequest;
import dev.ordinal.proto.store.v1.Moment;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.RpcCall;
import java.util.OptionalLong;

/** The method {@code FindMoment}. */
public final class MomentCalls {
  private final Journal journal;

  public MomentCalls(Journal journal) {
    this.journal = journal;
  }

  public void find(FindMomentRequest request, RpcCall<FindMomentReply> call) {
    call.admit();
    call.read(
        request.hasOrder()
            ? new ReadConsistency.At(request.getOrder())
            : ReadConsistency.LINEARIZABLE,
        request.getHistory(),
        _ ->
            call.inPool(
                TrafficClass.PAGE,
                () -> call.answer(reply(request).setHistory(call.history()).build())));
  }

  /** Searches again if the floor passed a record during the search. */
  private FindMomentReply.Builder reply(FindMomentRequest request) {
    try {
      return reply(request, journal.moments());
    } catch (NotRetained _) {
      return reply(request, journal.moments());
    }
  }

  /** The answer, without its history. */
  public static FindMomentReply.Builder reply(FindMomentRequest request, MomentReader moments) {
    OptionalLong found =
        switch (request.getMomentCase()) {
          case ORDER -> OptionalLong.of(request.getOrder());
          case TIME_MILLIS ->
              moments.orderAt(
                  request.getTimeMillis() < 0 ? Long.MAX_VALUE : request.getTimeMillis());
          case MOMENT_NOT_SET -> OptionalLong.of(moments.lastOrder());
        };
    FindMomentReply.Builder reply =
        FindMomentReply.newBuilder()
            .setOldest(moment(moments.floor(), moments))
            .setLatest(moment(moments.lastOrder(), moments));
    found.ifPresent(order -> reply.setFound(moment(order, moments)));
    return reply;
  }

  private static Moment moment(long order, MomentReader moments) {
    return Moment.newBuilder().setOrder(order).setTimeMillis(moments.timeOf(order)).build();
  }
}
