package dev.ordinal.journal.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.Records;

/** Converts between records and their messages. {@link RecordEncoder} makes their bytes. */
public final class RecordCodec {
  private RecordCodec() {}

  /** Throws {@link IllegalArgumentException} if {@code bytes} are not an encoded record. */
  public static JournalRecord decode(byte[] bytes) {
    try {
      return fromMessage(Record.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not an encoded record", e);
    }
  }

  /** The message for subscribers and backups. It has no side effects. */
  public static Record toMessage(JournalRecord journalRecord) {
    return BackupCodec.parse(Records.parser(), RecordEncoder.sent(journalRecord, false, true))
        .getRecords(0);
  }

  /** Throws {@link IllegalArgumentException} if {@code message} is no valid record. */
  public static JournalRecord fromMessage(Record message) {
    return new JournalRecord(
        message.getOrder(),
        new RecordOrigin(
            message.getSlot(),
            message.getSession(),
            message.getSequence(),
            message.getClockMillis(),
            new Stamp(message.getTimeMillis(), message.getCaller())),
        message.getLabelsList().stream()
            .map(label -> new Label(label.getName(), label.getValue()))
            .toList(),
        message.getEffectsList().stream().map(RecordCodec::fromMessage).toList(),
        Digest.wrap(message.getDigest().toByteArray()),
        message.getBytesBefore(),
        message.hasSideEffects() ? BackupCodec.decodeStored(message.getSideEffects()) : null);
  }

  private static Effect fromMessage(dev.ordinal.proto.store.v1.Effect message) {
    KeyState state =
        switch (message.getStateCase()) {
          case VALUE ->
              RowCodec.state(message.getValue(), message.getIsPool(), message.getAllocationsList());
          case COUNTER -> RowCodec.state(message.getCounter());
          case DELETED -> KeyState.DELETED;
          case STATE_NOT_SET -> throw new IllegalArgumentException("an effect without a state");
        };
    return new Effect(
        Key.wrap(message.getKey().toByteArray()),
        state,
        message.getPriorOrder(),
        new KeyAge(message.getCreatedAt(), message.getWrites()),
        message.getLease());
  }
}
