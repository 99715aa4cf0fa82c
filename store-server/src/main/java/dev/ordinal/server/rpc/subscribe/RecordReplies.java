package dev.ordinal.server.rpc.subscribe;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.Records;
import dev.ordinal.proto.store.v1.SubscribeReply;
import java.util.List;

/**
 * Caches encoded records and the last message, so that each is encoded once for all subscribers
 * that get it. For one thread.
 */
@SuppressWarnings("ReferenceEquality") // comparing identity is cheaper than comparing content
final class RecordReplies {
  /** A power of two. */
  private static final int KEPT = 256;

  private static final int KEPT_BYTES_MAX = 16 << 10;

  private final boolean keysOnly;
  private final boolean showsCallers;

  /** A ring of recent records, indexed by order ID, and their encodings. */
  private final JournalRecord[] records = new JournalRecord[KEPT];

  private final ByteString[] encoded = new ByteString[KEPT];

  private List<JournalRecord> last = List.of();
  private SubscribeReply reply = SubscribeReply.getDefaultInstance();

  /** {@code keysOnly} omits the values. */
  RecordReplies(boolean keysOnly, boolean showsCallers) {
    this.showsCallers = showsCallers;
    this.keysOnly = keysOnly;
  }

  SubscribeReply of(long history, List<JournalRecord> batch) {
    if (history != reply.getHistory() || !isLast(batch)) {
      reply =
          SubscribeReply.newBuilder().setHistory(history).setUnknownFields(fields(batch)).build();
      last = batch;
    }
    return reply;
  }

  private boolean isLast(List<JournalRecord> batch) {
    boolean same = batch.size() == last.size();
    for (int i = 0; same && i < batch.size(); i++) {
      same = batch.get(i) == last.get(i);
    }
    return same;
  }

  /** Adds the encoded records as an unknown field, which protobuf writes unchanged. */
  private UnknownFieldSet fields(List<JournalRecord> batch) {
    ByteString bytes = ByteString.copyFrom(batch.stream().map(this::encode).toList());
    return UnknownFieldSet.newBuilder()
        .addField(
            SubscribeReply.RECORDS_FIELD_NUMBER,
            UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build())
        .build();
  }

  /**
   * Encodes a {@link Records} message with one record. Concatenated, such messages parse as one.
   */
  private ByteString encode(JournalRecord one) {
    int place = (int) one.order() & (KEPT - 1);
    if (records[place] == one) {
      return encoded[place];
    }
    Record whole = RecordCodec.toMessage(one);
    Record shown =
        whole.hasCaller() && !showsCallers ? whole.toBuilder().clearCaller().build() : whole;
    ByteString bytes =
        Records.newBuilder()
            .addRecords(keysOnly ? withoutValues(shown) : shown)
            .build()
            .toByteString();
    if (bytes.size() <= KEPT_BYTES_MAX) {
      records[place] = one;
      encoded[place] = bytes;
    }
    return bytes;
  }

  /** Keeps tombstones, so that a deletion still shows. */
  private static Record withoutValues(Record whole) {
    Record.Builder bare = whole.toBuilder();
    for (Effect.Builder effect : bare.getEffectsBuilderList()) {
      if (!effect.hasDeleted()) {
        effect.clearState();
      }
    }
    return bare.build();
  }
}
