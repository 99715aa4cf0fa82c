package dev.ordinal.journal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.Commands;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Interlude;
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
import dev.ordinal.proto.store.v1.Deleted;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.Records;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The encoder writes the same bytes as protobuf's builders, which the earlier releases used. */
final class RecordEncoderTest {
  private static final long SEED = Long.getLong("ordinal.seed", 1);

  /** A length takes one more byte from 128 on, and another from 16384 on. */
  private static final int[] LENGTHS = {0, 1, 1, 5, 5, 100, 127, 128, 16_383, 16_384};

  private final Random random = new Random(SEED);

  @Test
  void recordsHaveTheBytesThatProtobufGivesThem() {
    for (int i = 0; i < 400; i++) {
      JournalRecord record = record();
      boolean keysOnly = random.nextBoolean();
      boolean showsCaller = random.nextBoolean();
      Record.Builder stored = message(record, false, true);
      SideEffects side = record.side();
      if (side != null) {
        stored.setSideEffects(BackupCodec.encodeStored(side));
      }
      Records sent =
          Records.newBuilder()
              .addRecords(withDeadlines(message(record, keysOnly, showsCaller)))
              .build();

      assertThat(
              List.of(
                  RecordEncoder.stored(record), RecordEncoder.sent(record, keysOnly, showsCaller)))
          .as("record %d, with -Dordinal.seed=%d", i, SEED)
          .isEqualTo(List.of(stored.build().toByteString(), sent.toByteString()));
      assertThat(RecordCodec.decode(RecordEncoder.stored(record).toByteArray())).isEqualTo(record);
    }
  }

  private static Record.Builder withDeadlines(Record.Builder record) {
    for (var effect : record.getEffectsBuilderList()) {
      long deadline = -(1L << 52) - effect.getLease();
      if (effect.getLease() < -(1L << 52) && record.hasTimeMillis()) {
        effect.setDeadlineMillis(record.getTimeMillis() + deadline - record.getClockMillis());
      }
    }
    return record;
  }

  private static Record.Builder message(
      JournalRecord record, boolean keysOnly, boolean showsCaller) {
    RecordOrigin origin = record.origin();
    Record.Builder message =
        Record.newBuilder()
            .setOrder(record.order())
            .setSlot(origin.slot())
            .setSession(origin.session())
            .setSequence(origin.sequence())
            .setClockMillis(origin.clockMillis())
            .setBytesBefore(record.bytesBefore())
            .setDigest(ByteString.copyFrom(record.digest().bytes()));
    if (origin.stamp().timeMillis() != 0) {
      message.setTimeMillis(origin.stamp().timeMillis());
    }
    if (showsCaller && !origin.stamp().caller().isEmpty()) {
      message.setCaller(origin.stamp().caller());
    }
    record
        .labels()
        .forEach(it -> message.addLabelsBuilder().setName(it.name()).setValue(it.value()));
    record.effects().forEach(effect -> add(effect, keysOnly, message));
    return message;
  }

  private static void add(Effect effect, boolean keysOnly, Record.Builder record) {
    var message =
        record
            .addEffectsBuilder()
            .setKey(ByteString.copyFrom(effect.key().bytes()))
            .setPriorOrder(effect.priorOrder())
            .setCreatedAt(effect.age().createdAt())
            .setWrites(effect.age().writes());
    if (effect.lease() != Version.NO_LEASE) {
      message.setLease(effect.lease());
    }
    for (Allocation each : effect.state().allocations()) {
      message
          .addAllocationsBuilder()
          .setPool(ByteString.copyFrom(each.pool().bytes()))
          .setAmounts(each.amounts().toString());
    }
    switch (effect.state()) {
      case KeyState.Stored(Value value, _) -> message.setValue(ByteString.copyFrom(value.bytes()));
      case KeyState.Counter(long value, Bounds bounds) ->
          message.getCounterBuilder().setValue(value).setLow(bounds.low()).setHigh(bounds.high());
      case KeyState.Pool(ResourcePool pool) ->
          message.setValue(ByteString.copyFrom(pool.text())).setIsPool(true);
      case KeyState.Deleted() -> message.setDeleted(Deleted.getDefaultInstance());
    }
    if (keysOnly && !message.getIsPool() && !message.hasDeleted()) {
      message.clearState();
    }
  }

  private JournalRecord record() {
    SideEffects side =
        new SideEffects(
            Interlude.NONE, List.of(), some(() -> new SideEffects.Tie(7, key(), 0, false)));
    return new JournalRecord(
        number(),
        new RecordOrigin(number(), number(), number(), number(), new Stamp(number(), text())),
        some(() -> new Label(text(), text())),
        some(this::effect),
        Commands.entryHash(number()),
        number(),
        random.nextBoolean() ? side : null);
  }

  private Effect effect() {
    KeyState state =
        switch (random.nextInt(5)) {
          case 0 -> KeyState.DELETED;
          case 1 -> new KeyState.Counter(-number(), new Bounds(Long.MIN_VALUE, number()));
          case 2 ->
              new KeyState.Pool(
                  ResourcePool.of(
                      amounts(),
                      Amounts.of(""),
                      number(),
                      new PoolStatus(true, false, Amounts.NONE)));
          default ->
              new KeyState.Stored(
                  Value.of("v".repeat(LENGTHS[random.nextInt(LENGTHS.length)])),
                  some(() -> new Allocation(key(), amounts())));
        };
    long lease = random.nextBoolean() ? number() : -number();
    return new Effect(key(), state, number(), new KeyAge(number(), number()), lease);
  }

  private <T> List<T> some(Supplier<T> each) {
    return Stream.generate(each).limit(random.nextInt(5)).toList();
  }

  private Amounts amounts() {
    return Amounts.of("cpu=" + number());
  }

  private Key key() {
    return Key.of("k" + text());
  }

  private String text() {
    return random.nextBoolean() ? "" : "ä".repeat(random.nextInt(80));
  }

  /** Of any length, and often 0. */
  private long number() {
    return random.nextInt(4) == 0 ? 0 : random.nextLong() >>> random.nextInt(1, Long.SIZE);
  }
}
