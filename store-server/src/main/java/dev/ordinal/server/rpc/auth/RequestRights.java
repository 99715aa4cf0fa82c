package dev.ordinal.server.rpc.auth;

import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.rpc.read.ReadQuery;
import java.util.List;

/** Which rights a request takes. Those of transactions are found when they are decoded. */
final class RequestRights {
  private RequestRights() {}

  /** Throws the error for the caller if the request makes no sense. */
  static List<RequiredRight> of(Demand demand, Object request) {
    return switch (demand) {
      case READ -> read((ReadRequest) request);
      case SUBSCRIBE -> subscribe((SubscribeRequest) request);
      case ADMINISTRATOR -> List.of(RequiredRight.ADMINISTRATOR);
      case NOTHING, SOME_RIGHT, TRANSACTION, GRANTED, OWN_SESSION, OWN_LEASES -> List.of();
    };
  }

  private static List<RequiredRight> read(ReadRequest request) {
    // A turn makes others wait, so it takes the right to every key.
    ReadQuery query =
        request.hasTurn() ? ReadQuery.of(request) : ReadQuery.of(request).withoutProbe();
    KeyRange range = query.range();
    return range == null
        ? query.keys().stream().map(key -> RequiredRight.of(Right.READ, key)).toList()
        : List.of(new RequiredRight(Right.READ, range));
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
