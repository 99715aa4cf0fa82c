package dev.ordinal.client.internal.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.client.Change;
import dev.ordinal.client.Internals;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.internal.wire.RecordDecoder;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.Deleted;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Progress;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.SubscribeReply;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The decoder of records against the parser of protobuf. */
class FeedMessageTest {
  private static final UnknownFieldSet OF_A_LATER_RELEASE =
      UnknownFieldSet.newBuilder()
          .addField(40, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
          .addField(41, UnknownFieldSet.Field.newBuilder().addLengthDelimited(text("x")).build())
          .build();

  private final Random random = new Random(1);

  @Test
  void everyFieldOfRandomRecordsArrives() throws IOException {
    for (int i = 0; i < 500; i++) {
      SubscribeReply sent = reply();

      FeedMessage message = FeedMessage.decode(sent.toByteArray());

      assertThat(message.reply().getKindCase()).isEqualTo(sent.getKindCase());
      assertThat(message.reply().getHistory()).isEqualTo(sent.getHistory());
      assertThat(message.bytes()).isEqualTo(sent.getSerializedSize());
      assertThat(message.records())
          .zipSatisfy(sent.getRecords().getRecordsList(), FeedMessageTest::assertSame);
    }
  }

  @Test
  void otherKindsOfMessagesStayAsTheyAre() throws IOException {
    SubscribeReply sent =
        SubscribeReply.newBuilder()
            .setHistory(5)
            .setProgress(Progress.newBuilder().setOrder(9))
            .build();

    assertThat(FeedMessage.decode(sent.toByteArray()))
        .isEqualTo(new FeedMessage(sent, List.of(), sent.getSerializedSize()));
  }

  @Test
  void aMessageThatIsCutOffIsRefusedWheneverProtobufRefusesIt() {
    int refused = 0;
    for (int i = 0; i < 20; i++) {
      byte[] whole = reply().toByteArray();
      for (int length = 1; length < whole.length; length++) {
        byte[] part = Arrays.copyOf(whole, length);
        if (!isWellFormed(part)) {
          refused++;
          assertThatThrownBy(() -> FeedMessage.decode(part)).isInstanceOf(IOException.class);
        }
      }
    }
    assertThat(refused).isGreaterThan(1_000);
  }

  private static boolean isWellFormed(byte[] bytes) {
    try {
      return SubscribeReply.parseFrom(bytes).isInitialized();
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }

  private static void assertSame(JournalRecord record, Record sent) {
    assertThat(RecordDecoder.decode(sent)).isEqualTo(record);
    assertThat(record.order().value()).isEqualTo(sent.getOrder());
    assertThat(record.author())
        .isEqualTo(new JournalRecord.Author(sent.getSlot(), sent.getSession(), sent.getSequence()));
    assertThat(record.labels().entrySet())
        .containsExactlyElementsOf(
            sent.getLabelsList().stream()
                .map(label -> Map.entry(label.getName(), label.getValue()))
                .toList());
    assertThat(Internals.bytes(record.digest())).isEqualTo(sent.getDigest());
    assertThat(record.changes())
        .zipSatisfy(
            sent.getEffectsList(), (change, effect) -> assertSame(change, effect, sent.getOrder()));
    assertThat(record.time()).isEqualTo(RowCodec.time(sent.getTimeMillis()));
    assertThat(record.caller().orElse("")).isEqualTo(sent.getCaller());
  }

  private static void assertSame(Change found, Effect sent, long order) {
    assertThat(Internals.bytes(found.key())).isEqualTo(sent.getKey());
    assertThat(found.priorOrder().value()).isEqualTo(sent.getPriorOrder());
    assertThat(found.isDeletion()).isEqualTo(sent.hasDeleted());
    if (!found.isDeletion()) {
      var read =
          dev.ordinal.proto.store.v1.Row.newBuilder()
              .setKey(sent.getKey())
              .setModifiedAt(order)
              .setCreatedAt(sent.getCreatedAt())
              .setWrites(sent.getWrites())
              .setLease(sent.getLease())
              .setIsPool(sent.getIsPool())
              .addAllAllocations(sent.getAllocationsList());
      if (sent.hasValue()) {
        read.setValue(sent.getValue());
      } else if (sent.hasCounter()) {
        read.setCounter(sent.getCounter());
      }
      assertThat(found.row())
          .as("the row that a read would give")
          .isEqualTo(RowCodec.row(read.build()));
    }
  }

  private SubscribeReply reply() {
    SubscribeReply.Builder reply =
        SubscribeReply.newBuilder().setHistory(random.nextLong()).setUnknownFields(unknown());
    for (int i = random.nextInt(3); i >= 0; i--) {
      reply.getRecordsBuilder().addRecords(record()).setUnknownFields(unknown());
    }
    return reply.build();
  }

  private Record record() {
    Record.Builder record =
        Record.newBuilder()
            .setOrder(number())
            .setSlot(number())
            .setSession(number())
            .setSequence(number())
            .setDigest(text("digest " + number()))
            .setClockMillis(number())
            .setTimeMillis(number())
            .setCaller(random.nextBoolean() ? "" : "zoë")
            .setUnknownFields(unknown());
    for (int i = random.nextInt(3); i > 0; i--) {
      record.addLabels(Label.newBuilder().setName("label " + i).setValue("é" + number()));
    }
    for (int i = random.nextInt(6); i > 0; i--) {
      record.addEffects(effect("key/" + i));
    }
    return record.build();
  }

  private Effect effect(String key) {
    Effect.Builder effect =
        Effect.newBuilder()
            .setKey(text(key))
            .setPriorOrder(number())
            .setWrites(number())
            .setLease(random.nextBoolean() ? number() : -number())
            .setUnknownFields(unknown());
    switch (random.nextInt(5)) {
      case 0 -> effect.setDeleted(Deleted.getDefaultInstance());
      case 1 -> effect.getCounterBuilder().setLow(-number()).setHigh(number());
      case 2 -> effect.setIsPool(true).setValue(text("cpu=0/" + number() + " allocations=0"));
      case 3 -> addAllocations(effect.setValue(text("v".repeat(random.nextInt(200)))));
      default -> addAllocations(effect);
    }
    return effect.build();
  }

  private void addAllocations(Effect.Builder effect) {
    for (int i = random.nextInt(4); i > 0; i--) {
      effect.addAllocationsBuilder().setPool(text("pool/" + i)).setAmounts("cpu=" + i);
    }
  }

  /** Of any length on the wire, and often 0. */
  private long number() {
    return random.nextInt(4) == 0 ? 0 : random.nextLong() >>> random.nextInt(2, Long.SIZE);
  }

  private UnknownFieldSet unknown() {
    return random.nextInt(4) == 0 ? OF_A_LATER_RELEASE : UnknownFieldSet.getDefaultInstance();
  }

  private static ByteString text(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
