package dev.ordinal.client;

import static dev.ordinal.proto.store.v1.Effect.ALLOCATIONS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.COUNTER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.DELETED_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.IS_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.LEASE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.PRIOR_ORDER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.VALUE_FIELD_NUMBER;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Record;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one {@link Record} without generated messages for its effects. Every mirror decodes every
 * change, and those messages nearly double that cost ({@code RecordDecoderBenchmark}). Unknown
 * fields are skipped.
 */
final class RecordDecoder {
  /** A tag is the field's number, shifted by this, and its wire type. */
  static final int TAG_SHIFT = 3;

  static final int DELIMITED = WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private final CodedInputStream in;
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, String> labels = new LinkedHashMap<>();
  private final Map<Key, Long> leases = new HashMap<>();

  /** A record with what {@link JournalRecord} has no component for. */
  record Stamped(JournalRecord record, RecordStamp stamp) {}

  private RecordDecoder(CodedInputStream in) {
    this.in = in;
  }

  /** Reads up to the end or the limit of {@code in}. */
  static Stamped decode(CodedInputStream in) throws IOException {
    return new RecordDecoder(in).record();
  }

  private Stamped record() throws IOException {
    long order = 0;
    long slot = 0;
    long session = 0;
    long sequence = 0;
    ByteString digest = ByteString.EMPTY;
    Optional<Instant> time = Optional.empty();
    String caller = "";
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case Record.EFFECTS_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> addEffect();
        case Record.ORDER_FIELD_NUMBER << TAG_SHIFT -> order = in.readUInt64();
        case Record.SLOT_FIELD_NUMBER << TAG_SHIFT -> slot = in.readUInt64();
        case Record.SESSION_FIELD_NUMBER << TAG_SHIFT -> session = in.readUInt64();
        case Record.SEQUENCE_FIELD_NUMBER << TAG_SHIFT -> sequence = in.readUInt64();
        case Record.LABELS_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> addLabel();
        case Record.DIGEST_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> digest = in.readBytes();
        case Record.TIME_MILLIS_FIELD_NUMBER << TAG_SHIFT -> time = RowCodec.time(in.readUInt64());
        case Record.CALLER_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> caller = in.readString();
        default -> in.skipField(tag);
      }
    }
    JournalRecord.Author author = new JournalRecord.Author(slot, session, sequence);
    return new Stamped(
        new JournalRecord(OrderId.of(order), author, labels, changes, Value.of(digest)),
        new RecordStamp(time, caller.isEmpty() ? Optional.empty() : Optional.of(caller), leases));
  }

  private void addLabel() throws IOException {
    Label label = message(Label.parser());
    labels.put(label.getName(), label.getValue());
  }

  private void addEffect() throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    byte[] key = {};
    ByteString value = null;
    Counter counter = null;
    boolean isDeleted = false;
    boolean isPool = false;
    long priorOrder = 0;
    long lease = 0;
    List<dev.ordinal.proto.store.v1.Allocation> allocations = List.of();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case KEY_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> key = in.readByteArray();
        case VALUE_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> value = in.readBytes();
        case COUNTER_FIELD_NUMBER << TAG_SHIFT | DELIMITED ->
            counter = RowCodec.counter(message(dev.ordinal.proto.store.v1.Counter.parser()));
        case DELETED_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> isDeleted = in.skipField(tag);
        case PRIOR_ORDER_FIELD_NUMBER << TAG_SHIFT -> priorOrder = in.readUInt64();
        case LEASE_FIELD_NUMBER << TAG_SHIFT -> lease = in.readSInt64();
        case ALLOCATIONS_FIELD_NUMBER << TAG_SHIFT | DELIMITED ->
            allocations = withAllocation(allocations);
        case IS_POOL_FIELD_NUMBER << TAG_SHIFT -> isPool = in.readBool();
        default -> in.skipField(tag);
      }
    }
    in.popLimit(outer);
    Content content = counter != null ? counter : Value.of(value, isPool, allocations);
    add(Key.wrap(key), isDeleted ? null : content, priorOrder, lease);
  }

  private void add(Key key, @Nullable Content content, long priorOrder, long lease) {
    changes.add(new Change(key, content, OrderId.of(priorOrder)));
    if (lease != 0) {
      leases.put(key, lease);
    }
  }

  private List<dev.ordinal.proto.store.v1.Allocation> withAllocation(
      List<dev.ordinal.proto.store.v1.Allocation> before) throws IOException {
    var next = message(dev.ordinal.proto.store.v1.Allocation.parser());
    if (before.isEmpty()) {
      return List.of(next);
    }
    var all = new ArrayList<>(before);
    all.add(next);
    return Collections.unmodifiableList(all);
  }

  private <T extends MessageLite> T message(Parser<T> parser) throws IOException {
    return in.readMessage(parser, ExtensionRegistryLite.getEmptyRegistry());
  }
}
