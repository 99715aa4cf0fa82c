package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.Record;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads rows and records, writes ranges and prefixes. */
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

  static JournalRecord record(Record message) {
    return new JournalRecord(
        OrderId.of(message.getOrder()),
        new JournalRecord.Author(message.getSlot(), message.getSession(), message.getSequence()),
        labels(message),
        changes(message),
        Value.of(message.getDigest()));
  }

  static RecordStamp stamp(Record message) {
    return new RecordStamp(
        time(message.getTimeMillis()),
        message.getCaller().isEmpty() ? Optional.empty() : Optional.of(message.getCaller()),
        leases(message));
  }

  private static Map<Key, Long> leases(Record message) {
    Map<Key, Long> leases = null;
    for (int i = 0; i < message.getEffectsCount(); i++) {
      Effect effect = message.getEffects(i);
      if (effect.getLease() != 0) {
        leases = leases == null ? new HashMap<>() : leases;
        leases.put(Key.of(effect.getKey()), effect.getLease());
      }
    }
    return leases == null ? Map.of() : leases;
  }

  /** 0 is no time. */
  static Optional<Instant> time(long millis) {
    return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  static Map<String, String> labels(Record message) {
    if (message.getLabelsCount() == 0) {
      return Map.of();
    }
    Map<String, String> labels = new LinkedHashMap<>();
    for (Label label : message.getLabelsList()) {
      labels.put(label.getName(), label.getValue());
    }
    return labels;
  }

  static List<Change> changes(Record message) {
    Change[] changes = new Change[message.getEffectsCount()];
    for (int i = 0; i < changes.length; i++) {
      changes[i] = change(message.getEffects(i));
    }
    return List.of(changes);
  }

  private static Change change(Effect message) {
    return new Change(
        Key.of(message.getKey()), content(message), OrderId.of(message.getPriorOrder()));
  }

  private static @Nullable Content content(Effect message) {
    return switch (message.getStateCase()) {
      case VALUE, STATE_NOT_SET ->
          Value.of(
              message.hasValue() ? message.getValue() : null,
              message.getIsPool(),
              message.getAllocationsList());
      case COUNTER -> counter(message.getCounter());
      case DELETED -> null;
    };
  }

  private static Counter counter(dev.ordinal.proto.store.v1.Counter message) {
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
