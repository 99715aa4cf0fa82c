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
 * Messages with records. A record is encoded once for all subscribers that are told all of it soon
 * after each other, and so is a message. For one thread.
 */
@SuppressWarnings("ReferenceEquality") // to know a record again costs less than to compare it
final class RecordReplies {
  /** A power of two. */
  private static final int KEPT = 256;

  private static final int KEPT_BYTES_MAX = 16 << 10;

  private final boolean keysOnly;

  /** The last records, each at the place of its order ID, and next to them how they are encoded. */
  private final JournalRecord[] records = new JournalRecord[KEPT];

  private final ByteString[] encoded = new ByteString[KEPT];

  private List<JournalRecord> last = List.of();
  private SubscribeReply reply = SubscribeReply.getDefaultInstance();

  /**
   * @param keysOnly whether values are left out
   */
  RecordReplies(boolean keysOnly) {
    this.keysOnly = keysOnly;
  }

  SubscribeReply of(long history, List<JournalRecord> told) {
    if (history != reply.getHistory() || !isLast(told)) {
      reply =
          SubscribeReply.newBuilder().setHistory(history).setUnknownFields(fields(told)).build();
      last = told;
    }
    return reply;
  }

  private boolean isLast(List<JournalRecord> told) {
    boolean same = told.size() == last.size();
    for (int i = 0; same && i < told.size(); i++) {
      same = told.get(i) == last.get(i);
    }
    return same;
  }

  /** An encoded message is a field whose bytes are written as they are. */
  private UnknownFieldSet fields(List<JournalRecord> told) {
    ByteString bytes = ByteString.copyFrom(told.stream().map(this::encode).toList());
    return UnknownFieldSet.newBuilder()
        .addField(
            SubscribeReply.RECORDS_FIELD_NUMBER,
            UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build())
        .build();
  }

  /** As the only one of {@link Records}: one after the other, these are all of them. */
  private ByteString encode(JournalRecord one) {
    int place = (int) one.order() & (KEPT - 1);
    if (records[place] == one) {
      return encoded[place];
    }
    Record whole = RecordCodec.toMessage(one);
    ByteString bytes =
        Records.newBuilder()
            .addRecords(keysOnly ? withoutValues(whole) : whole)
            .build()
            .toByteString();
    if (bytes.size() <= KEPT_BYTES_MAX) {
      records[place] = one;
      encoded[place] = bytes;
    }
    return bytes;
  }

  /** That a key was deleted still shows. */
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
