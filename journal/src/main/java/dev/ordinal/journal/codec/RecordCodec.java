package dev.ordinal.journal.codec;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Counter;
import dev.ordinal.proto.store.v1.Deleted;
import dev.ordinal.proto.store.v1.Record;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Encodes and decodes records, for storage and for subscribers. */
public final class RecordCodec {
  private RecordCodec() {}

  public static byte[] encode(JournalRecord journalRecord) {
    return toStored(journalRecord).toByteArray();
  }

  /** A record whose encoded size is known, so that several can be written into one row. */
  public static final class Measured {
    private final Record message;

    public Measured(JournalRecord journalRecord) {
      message = toStored(journalRecord);
    }

    /** The encoded size in bytes. */
    public int length() {
      return message.getSerializedSize();
    }

    /** Appends the encoding to {@code row}, which must be backed by an array. */
    public void putInto(ByteBuffer row) {
      int from = row.arrayOffset() + row.position();
      try {
        message.writeTo(CodedOutputStream.newInstance(row.array(), from, length()));
      } catch (IOException e) {
        throw new IllegalStateException("a record exceeded its computed size", e);
      }
      row.position(row.position() + length());
    }
  }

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
    return toBuilder(journalRecord).build();
  }

  private static Record toStored(JournalRecord journalRecord) {
    SideEffects side = journalRecord.side();
    Record.Builder message = toBuilder(journalRecord);
    return (side == null ? message : message.setSideEffects(BackupCodec.encodeStored(side)))
        .build();
  }

  private static Record.Builder toBuilder(JournalRecord journalRecord) {
    Record.Builder message =
        Record.newBuilder()
            .setOrder(journalRecord.order())
            .setSlot(journalRecord.origin().slot())
            .setBytesBefore(journalRecord.bytesBefore())
            .setSession(journalRecord.origin().session())
            .setSequence(journalRecord.origin().sequence())
            .setClockMillis(journalRecord.origin().clockMillis())
            .setDigest(UnsafeByteOperations.unsafeWrap(journalRecord.digest().bytes()));
    Stamp stamp = journalRecord.origin().stamp();
    if (stamp.timeMillis() != 0) {
      message.setTimeMillis(stamp.timeMillis());
    }
    if (!stamp.caller().isEmpty()) {
      message.setCaller(stamp.caller());
    }
    for (Label label : journalRecord.labels()) {
      message.addLabelsBuilder().setName(label.name()).setValue(label.value());
    }
    for (Effect effect : journalRecord.effects()) {
      var kept = dev.ordinal.proto.store.v1.Effect.newBuilder();
      kept.setKey(UnsafeByteOperations.unsafeWrap(effect.key().bytes()));
      kept.setPriorOrder(effect.priorOrder());
      kept.setCreatedAt(effect.age().createdAt()).setWrites(effect.age().writes());
      if (effect.lease() != Version.NO_LEASE) {
        kept.setLease(effect.lease());
      }
      switch (effect.state()) {
        case KeyState.Stored(Value value) ->
            kept.setValue(UnsafeByteOperations.unsafeWrap(value.bytes()));
        case KeyState.Counter counter -> kept.setCounter(toMessage(counter));
        case KeyState.Deleted() -> kept.setDeleted(Deleted.getDefaultInstance());
      }
      message.addEffects(kept);
    }
    return message;
  }

  public static Counter toMessage(KeyState.Counter counter) {
    return Counter.newBuilder()
        .setValue(counter.value())
        .setLow(counter.bounds().low())
        .setHigh(counter.bounds().high())
        .build();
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
          case VALUE -> new KeyState.Stored(Value.wrap(message.getValue().toByteArray()));
          case COUNTER -> fromMessage(message.getCounter());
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

  static KeyState.Counter fromMessage(Counter counter) {
    return new KeyState.Counter(
        counter.getValue(), new Bounds(counter.getLow(), counter.getHigh()));
  }
}
