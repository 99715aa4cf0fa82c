package dev.ordinal.client.internal.wire;

import static dev.ordinal.proto.store.v1.Effect.ALLOCATIONS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.COUNTER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.CREATED_AT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.DEADLINE_MILLIS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.DELETED_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.IS_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.LEASE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.PRIOR_ORDER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.VALUE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Effect.WRITES_FIELD_NUMBER;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Internals;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Record;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decodes one {@link Record} without generated messages for its effects. Every mirror decodes every
 * change, and those messages nearly double that cost ({@code RecordDecoderBenchmark}). Unknown
 * fields are skipped.
 */
public final class RecordDecoder {
  /** A tag is the field's number, shifted by this, and its wire type. */
  public static final int TAG_SHIFT = 3;

  public static final int DELIMITED = WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private final CodedInputStream in;
  private final List<Change> changes = new ArrayList<>();
  private OrderId order = OrderId.NONE;
  private final Map<String, String> labels = new LinkedHashMap<>();

  private RecordDecoder(CodedInputStream in) {
    this.in = in;
  }

  /** Reads up to the end or the limit of {@code in}. */
  public static JournalRecord decode(CodedInputStream in) throws IOException {
    return new RecordDecoder(in).record();
  }

  /** Decodes a record that is in memory, such as one from a backup. */
  public static JournalRecord decode(Record message) {
    try {
      return decode(message.toByteString().newCodedInput());
    } catch (IOException e) {
      throw new UncheckedIOException("a message in memory is well-formed", e);
    }
  }

  private JournalRecord record() throws IOException {
    long slot = 0;
    long session = 0;
    long sequence = 0;
    ByteString digest = ByteString.EMPTY;
    Optional<Instant> time = Optional.empty();
    String caller = "";
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case Record.EFFECTS_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> addEffect();
        case Record.ORDER_FIELD_NUMBER << TAG_SHIFT -> order(OrderId.of(in.readUInt64()));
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
    return new JournalRecord(
        order,
        author,
        labels,
        changes,
        Internals.value(digest),
        time,
        caller.isEmpty() ? Optional.empty() : Optional.of(caller));
  }

  /** The store writes this field first, but Protocol Buffers allow any order. */
  private void order(OrderId known) {
    order = known;
    changes.replaceAll(change -> {
      Row row = change.row();
      return row == null
          ? change
          : new Change(
              change.key(),
              Internals.row(
                  row.key(),
                  row.hasContent() ? row.content() : null,
                  known,
                  Internals.details(row)),
              change.priorOrder());
    });
  }

  private void addLabel() throws IOException {
    Label label = message(Label.parser());
    labels.put(label.getName(), label.getValue());
  }

  private void addEffect() throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    byte[] key = {};
    Content content = null;
    boolean isDeleted = false;
    boolean isPool = false;
    long priorOrder = 0;
    long createdAt = 0;
    long writes = 0;
    long lease = 0;
    long deadline = 0;
    List<dev.ordinal.proto.store.v1.Allocation> allocations = List.of();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case KEY_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> key = in.readByteArray();
        case VALUE_FIELD_NUMBER << TAG_SHIFT | DELIMITED ->
            content = Internals.value(in.readBytes());
        case COUNTER_FIELD_NUMBER << TAG_SHIFT | DELIMITED ->
            content = RowCodec.counter(message(dev.ordinal.proto.store.v1.Counter.parser()));
        case DELETED_FIELD_NUMBER << TAG_SHIFT | DELIMITED -> isDeleted = in.skipField(tag);
        case PRIOR_ORDER_FIELD_NUMBER << TAG_SHIFT -> priorOrder = in.readUInt64();
        case CREATED_AT_FIELD_NUMBER << TAG_SHIFT -> createdAt = in.readUInt64();
        case WRITES_FIELD_NUMBER << TAG_SHIFT -> writes = in.readUInt64();
        case LEASE_FIELD_NUMBER << TAG_SHIFT -> lease = in.readSInt64();
        case ALLOCATIONS_FIELD_NUMBER << TAG_SHIFT | DELIMITED ->
            allocations = withAllocation(allocations);
        case DEADLINE_MILLIS_FIELD_NUMBER << TAG_SHIFT -> deadline = in.readUInt64();
        case IS_POOL_FIELD_NUMBER << TAG_SHIFT -> isPool = in.readBool();
        default -> in.skipField(tag);
      }
    }
    in.popLimit(outer);
    Key changed = Internals.wrap(key);
    RowDetails details =
        RowDetails.of(createdAt, writes, lease, isPool, allocations).endingAt(deadline);
    Row row = isDeleted ? null : Internals.row(changed, content, order, details);
    changes.add(new Change(changed, row, OrderId.of(priorOrder)));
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
