package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.Range;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads rows, writes ranges and prefixes. */
final class RowCodec {
  private RowCodec() {}

  static Row row(dev.ordinal.proto.store.v1.Row message) {
    Content content =
        message.hasCounter()
            ? counter(message.getCounter())
            : Value.of(
                message.hasValue() ? message.getValue() : null,
                message.getIsPool(),
                message.getAllocationsList());
    return new Row(Key.of(message.getKey()), content, OrderId.of(message.getModifiedAt()));
  }

  static LeasedRow leased(dev.ordinal.proto.store.v1.Row message) {
    return new LeasedRow(row(message), message.getLease());
  }

  static KeyInfo info(dev.ordinal.proto.store.v1.Row message) {
    Row row = row(message);
    return message.getWrites() == 0
        ? new KeyInfo(row, row.modifiedAt(), 1)
        : new KeyInfo(row, OrderId.of(message.getCreatedAt()), message.getWrites());
  }

  /** 0 is no time. */
  static Optional<Instant> time(long millis) {
    return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  static Counter counter(dev.ordinal.proto.store.v1.Counter message) {
    return new Counter(message.getValue(), message.getLow(), message.getHigh());
  }

  static Range range(KeyRange range) {
    Range.Builder message = Range.newBuilder().setStart(range.start().bytes());
    if (range.end() != null) {
      message.setEnd(range.end().bytes());
    }
    return message.build();
  }

  static List<ByteString> bytes(List<Key> prefixes) {
    return prefixes.stream().map(Key::bytes).toList();
  }
}
