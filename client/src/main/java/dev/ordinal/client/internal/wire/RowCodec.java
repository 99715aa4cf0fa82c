package dev.ordinal.client.internal.wire;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.proto.store.v1.Range;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads rows, writes ranges and prefixes. */
public final class RowCodec {
  private RowCodec() {}

  public static Row row(dev.ordinal.proto.store.v1.Row message) {
    Content content =
        switch (message.getStateCase()) {
          case VALUE -> Internals.value(message.getValue());
          case COUNTER -> counter(message.getCounter());
          case STATE_NOT_SET -> null;
        };
    RowDetails details =
        RowDetails.of(
                message.getCreatedAt(),
                message.getWrites(),
                message.getLease(),
                message.getIsPool(),
                message.getAllocationsList())
            .endingAt(message.getDeadlineMillis());
    return Internals.row(
        Internals.key(message.getKey()), content, OrderId.of(message.getModifiedAt()), details);
  }

  public static Allocation allocation(dev.ordinal.proto.store.v1.Allocation message) {
    Allocation.Kind kind =
        switch (message.getKind()) {
          case ORDINARY, UNRECOGNIZED -> Allocation.Kind.ORDINARY;
          case RESERVATION -> Allocation.Kind.RESERVATION;
          case NAME -> Allocation.Kind.NAME;
        };
    return new Allocation(Internals.key(message.getPool()), amounts(message.getAmounts()), kind);
  }

  /** Reads the canonical text of a reply, which needs no check. */
  private static Amounts amounts(String text) {
    if (text.isEmpty()) {
      return Amounts.NONE;
    }
    String[] names = text.split(" ", -1);
    long[] amounts = new long[names.length];
    for (int i = 0; i < names.length; i++) {
      int equals = names[i].indexOf('=');
      amounts[i] = Long.parseLong(names[i], equals + 1, names[i].length(), 10);
      names[i] = names[i].substring(0, equals);
    }
    return Internals.amounts(names, amounts);
  }

  /** 0 is no time. */
  public static Optional<Instant> time(long millis) {
    return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  static Counter counter(dev.ordinal.proto.store.v1.Counter message) {
    return new Counter(message.getValue(), message.getLow(), message.getHigh());
  }

  public static Range range(KeyRange range) {
    Range.Builder message = Range.newBuilder().setStart(Internals.bytes(range.start()));
    if (range.end() != null) {
      message.setEnd(Internals.bytes(range.end()));
    }
    return message.build();
  }

  public static List<ByteString> bytes(List<Key> prefixes) {
    return prefixes.stream().map(Internals::bytes).toList();
  }
}
