package dev.ordinal.client.internal.placer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.Withdrawal;

/**
 * Collects the calls and withdrawals of one frame. The calls are encoded already, so both are given
 * as unknown fields, which protobuf writes unchanged and in the order of their numbers.
 */
final class Frame {
  /** So few bytes hold at most half of the parts and keys that the store allows in a frame. */
  static final int BYTES_FULL = 256 << 10;

  private static final int ENTRIES_FULL = 4096;

  private final UnknownFieldSet.Field.Builder calls = UnknownFieldSet.Field.newBuilder();
  private final UnknownFieldSet.Field.Builder withdrawals = UnknownFieldSet.Field.newBuilder();
  private int entries;
  private int bytes;

  void addCall(ByteString call) {
    add(calls, call);
  }

  void addWithdrawal(SentCall sent) {
    Withdrawal.Builder withdrawal = Withdrawal.newBuilder().setId(sent.id);
    if (sent.undo != null) {
      withdrawal.setUndo(sent.undo);
    }
    add(withdrawals, withdrawal.build().toByteString());
  }

  private void add(UnknownFieldSet.Field.Builder field, ByteString message) {
    field.addLengthDelimited(message);
    entries++;
    bytes += message.size();
  }

  boolean isEmpty() {
    return entries == 0;
  }

  boolean isFull() {
    return entries >= ENTRIES_FULL || bytes >= BYTES_FULL;
  }

  PlaceFrame message() {
    return PlaceFrame.newBuilder()
        .setUnknownFields(
            UnknownFieldSet.newBuilder()
                .addField(PlaceFrame.CALLS_FIELD_NUMBER, calls.build())
                .addField(PlaceFrame.WITHDRAWALS_FIELD_NUMBER, withdrawals.build())
                .build())
        .build();
  }
}
