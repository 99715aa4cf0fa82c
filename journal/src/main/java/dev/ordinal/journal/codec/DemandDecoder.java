package dev.ordinal.journal.codec;

import static dev.ordinal.proto.store.v1.Demand.AMOUNTS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.DISTINCT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.EXCLUSIVE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.FORCED_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.POOLS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.RESERVING_FIELD_NUMBER;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.KeySlices;
import java.io.IOException;
import java.util.List;

/** The part of {@link TransactionDecoder} that reads demands. The same rules apply to it. */
final class DemandDecoder {
  private DemandDecoder() {}

  static List<Demand> demands(OrderedFields in, int field) throws IOException {
    List<Demand> demands = List.of();
    while (in.next() == field) {
      demands = TransactionDecoder.with(demands, demand(in));
    }
    return demands;
  }

  private static Demand demand(OrderedFields in) throws IOException {
    in.count(Element.DEMAND);
    int outer = in.enter();
    Amounts amounts = in.amounts(AMOUNTS_FIELD_NUMBER);
    KeySlices pools = in.keys(POOLS_FIELD_NUMBER, Element.CANDIDATE);
    for (int i = 0; i < pools.size(); i++) {
      TransactionDecoder.requireKey(pools.lengthOf(i));
    }
    Demand.Kind kind = Demand.Kind.ORDINARY;
    kind = in.uint64(FORCED_FIELD_NUMBER) == 0 ? kind : only(kind, Demand.Kind.FORCED);
    int distinct = (int) in.uint64(DISTINCT_FIELD_NUMBER);
    kind = in.uint64(RESERVING_FIELD_NUMBER) == 0 ? kind : only(kind, Demand.Kind.RESERVING);
    kind = in.uint64(EXCLUSIVE_FIELD_NUMBER) == 0 ? kind : only(kind, Demand.Kind.EXCLUSIVE);
    Demand demand = new Demand(amounts, pools, kind, distinct == 0 ? 1 : distinct);
    in.leave(outer);
    return demand;
  }

  private static Demand.Kind only(Demand.Kind earlier, Demand.Kind next) {
    if (earlier != Demand.Kind.ORDINARY) {
      throw new IllegalArgumentException(
          "a demand may be only one of forced, reserving and exclusive");
    }
    return next;
  }
}
