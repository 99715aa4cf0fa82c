package dev.ordinal.client;

import com.google.protobuf.ByteString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Value} carries on behalf of a {@link Row} or an {@link Operation.Put}. Those are
 * released records, so they cannot get another component.
 */
sealed interface Attachment permits Attachment.LazyPool, Attachment.Allocations, PutVariant {
  /** The row is a pool. It is parsed on first use, because a mirror replaces most rows unread. */
  final class LazyPool implements Attachment {
    private final ByteString text;
    private @Nullable Pool parsed;

    LazyPool(ByteString text) {
      this.text = text;
    }

    Pool get() {
      Pool pool = parsed;
      if (pool == null) {
        pool = PoolText.parse(text);
        parsed = pool;
      }
      return pool;
    }
  }

  /** The row holds allocations. */
  record Allocations(List<dev.ordinal.proto.store.v1.Allocation> messages) implements Attachment {
    List<Allocation> decode() {
      return messages.stream()
          .map(each -> new Allocation(Key.of(each.getPool()), Amounts.ofStore(each.getAmounts())))
          .toList();
    }

    List<AllocationRequest> demands() {
      return messages.stream().map(Allocations::demand).toList();
    }

    private static AllocationRequest demand(dev.ordinal.proto.store.v1.Allocation message) {
      Demand demand = Demand.of(Amounts.ofStore(message.getAmounts()), Key.of(message.getPool()));
      return switch (message.getKind()) {
        case ORDINARY, UNRECOGNIZED -> demand;
        case RESERVATION -> demand.reserving();
        case NAME -> Demand.exclusive(demand.pools());
      };
    }
  }
}
