package dev.ordinal.server.rpc.auth;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.store.v1.LeaseTraceRequest;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.ListWaitingRequest;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.read.ReadQuery;
import java.util.List;

/** The rights that a request needs. Transactions are authorized later, in the commit pipeline. */
final class RequestRights {
  private RequestRights() {}

  /** Throws {@link RequestFailure} if the request is invalid. */
  static List<RequiredRight> of(Demand demand, Object request) {
    return switch (demand) {
      case READ ->
          switch (request) {
            case ListHoldersRequest holders ->
                List.of(new RequiredRight(Right.READ, ReadQuery.range(holders.getRange())));
            case ListWaitingRequest waiting ->
                List.of(
                    new RequiredRight(
                        Right.READ, KeyRange.under(ReadQuery.key(waiting.getPrefix()))));
            case LeaseTraceRequest trace -> read(ReadQuery.keys(trace.getKeysList()));
            default -> read((ReadRequest) request);
          };
      case SUBSCRIBE -> subscribe((SubscribeRequest) request);
      case ADMINISTRATOR -> List.of(RequiredRight.ADMINISTRATOR);
      case NOTHING, SOME_RIGHT, TRANSACTION, PLACE, GRANTED, OWN_SESSION, OWN_LEASES -> List.of();
    };
  }

  private static List<RequiredRight> read(ReadRequest request) {
    // Queueing for a hot key makes others wait, so even the probe key needs the right.
    ReadQuery query =
        request.hasTurn() ? ReadQuery.of(request) : ReadQuery.of(request).withoutProbe();
    KeyRange range = query.range();
    return range == null ? read(query.keys()) : List.of(new RequiredRight(Right.READ, range));
  }

  private static List<RequiredRight> read(List<Key> keys) {
    return keys.stream().map(key -> RequiredRight.of(Right.READ, key)).toList();
  }

  private static List<RequiredRight> subscribe(SubscribeRequest request) {
    if (request.getPrefixesCount() == 0) {
      return List.of(new RequiredRight(Right.SUBSCRIBE, KeyRange.EVERYTHING));
    }
    return request.getPrefixesList().stream()
        .map(prefix -> new RequiredRight(Right.SUBSCRIBE, KeyRange.under(ReadQuery.key(prefix))))
        .toList();
  }
}
