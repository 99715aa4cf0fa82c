package dev.ordinal.server.etcd.watch;

import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.watch.plan.WatchCommand;
import dev.ordinal.server.etcd.watch.plan.WatchFilter;
import dev.ordinal.server.etcd.watch.plan.WatchReply;
import dev.ordinal.server.outbound.LargeMessage;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Converts between the messages of the Watch service and the values of {@code plan}. */
final class WatchMessages {
  private WatchMessages() {}

  /** Null for a request of no known kind, which etcd ignores. */
  static @Nullable WatchCommand command(WatchRequest request) {
    return switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> new WatchCommand.CancelWatch(request.getCancelRequest().getWatchId());
      case PROGRESS_REQUEST -> new WatchCommand.RequestProgress();
      case REQUESTUNION_NOT_SET -> null;
    };
  }

  private static WatchCommand create(WatchCreateRequest request) {
    int keyBytes = Math.max(request.getKey().size(), request.getRangeEnd().size());
    if (keyBytes > Limits.STANDARD.keyBytesMax()) {
      return new WatchCommand.RefuseWatch(
          "the key of a watch has at most %d bytes, was %d"
              .formatted(Limits.STANDARD.keyBytesMax(), keyBytes));
    }
    List<WatchCreateRequest.FilterType> filters = request.getFiltersList();
    return new WatchCommand.CreateWatch(
        request.getWatchId(),
        new WatchFilter(
            EtcdMessages.range(request.getKey(), request.getRangeEnd()),
            !filters.contains(WatchCreateRequest.FilterType.NOPUT),
            !filters.contains(WatchCreateRequest.FilterType.NODELETE)),
        request.getStartRevision(),
        request.getPrevKv(),
        request.getFragment(),
        request.getProgressNotify());
  }

  /** As in etcd, the end of a compacted watch has revision 0: it must not look like progress. */
  static WatchResponse response(WatchReply<Event> reply, LongFunction<ResponseHeader> header) {
    WatchResponse.Builder response = WatchResponse.newBuilder();
    switch (reply) {
      case WatchReply.WatchCreated<Event>(long id, long revision) ->
          response.setHeader(header.apply(revision)).setWatchId(id).setCreated(true);
      case WatchReply.WatchRefused<Event>(String reason, long revision) ->
          response
              .setHeader(header.apply(revision))
              .setWatchId(WatchReply.NO_WATCH)
              .setCreated(true)
              .setCanceled(true)
              .setCancelReason(reason);
      case WatchReply.WatchCanceled<Event>(long id, long revision) ->
          response.setHeader(header.apply(revision)).setWatchId(id).setCanceled(true);
      case WatchReply.WatchCompacted<Event>(long id, long oldest, String reason) ->
          response
              .setHeader(header.apply(0))
              .setWatchId(id)
              .setCanceled(true)
              .setCompactRevision(oldest)
              .setCancelReason(reason);
      case WatchReply.WatchEvents<Event>(long id, long revision, var events, boolean fragment) ->
          response
              .setHeader(header.apply(revision))
              .setWatchId(id)
              .addAllEvents(events)
              .setFragment(fragment);
      case WatchReply.WatchPages<Event> pages ->
          response.setHeader(header.apply(pages.revision())).setWatchId(pages.id());
    }
    return response.build();
  }

  static LargeMessage paged(
      WatchReply.WatchPages<Event> reply, LongFunction<ResponseHeader> header) {
    var events = WatchResponse.getDescriptor().findFieldByNumber(WatchResponse.EVENTS_FIELD_NUMBER);
    return new LargeMessage.Paged(response(reply, header), events, reply.bytes(), reply.pages());
  }
}
