package dev.ordinal.journal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.journal.model.RandomCommands;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Step;
import dev.ordinal.proto.store.v1.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Whatever bytes a client sends, they mean what they mean to protobuf's own parser, down to the
 * reason of a refusal. Replicas of different versions would else come to different digests.
 */
@Tag("journal")
class TransactionDecoderIT {
  private static final long SEED = Long.getLong("ordinal.seed", 1);
  private static final long[] NUMBERS = {0, 1, 1, 2, 2, 3, 1000, -1, 1L << 32};
  private static final String[] AMOUNTS = {"", "cpu=1", "cpu=1 gpu=2", "gpu=02 cpu=0", "cpu=ä"};
  private static final String[] LABELS = {"zone", "zone", "a", "a", "1/2", "b".repeat(64), "", "ä"};

  @Test
  @Timeout(value = 300, threadMode = SEPARATE_THREAD) // Exceptions cost less on a short stack.
  void bytesMeanWhatTheyMeanToProtobuf() {
    assertThat(
            countValid(
                30_000, (random, tidy) -> message(Transaction.getDescriptor(), random, tidy)))
        .isGreaterThan(300);
  }

  @Test
  @Timeout(value = 300, threadMode = SEPARATE_THREAD) // Exceptions cost less on a short stack.
  void stepsMeanWhatTheyMeanToProtobuf() {
    assertThat(countValid(15_000, TransactionDecoderIT::conditional)).isGreaterThan(3_000);
  }

  @Test
  @Timeout(value = 300, threadMode = SEPARATE_THREAD) // Exceptions cost less on a short stack.
  void operationsOnPoolsMeanWhatTheyMeanToProtobuf() {
    assertThat(countValid(4_000, TransactionDecoderIT::onAPool)).isGreaterThan(1_500);
  }

  private static ByteString conditional(Random random, boolean tidy) {
    return field(Transaction.STEPS_FIELD_NUMBER, message(Step.getDescriptor(), random, tidy));
  }

  private static ByteString onAPool(Random random, boolean tidy) {
    int drawn = random.nextInt(Operation.ALLOCATE_FIELD_NUMBER, Operation.LABEL_POOL_FIELD_NUMBER);
    int kind = drawn == Operation.BLIND_FIELD_NUMBER ? Operation.LABEL_POOL_FIELD_NUMBER : drawn;
    Descriptor type = Operation.getDescriptor().findFieldByNumber(kind).getMessageType();
    ByteString operation =
        field(Operation.KEY_FIELD_NUMBER, ByteString.copyFromUtf8("k"))
            .concat(field(kind, message(type, random, tidy)));
    ByteString alternative = field(Alternative.OPERATIONS_FIELD_NUMBER, operation);
    return field(
        Transaction.GROUPS_FIELD_NUMBER, field(Group.ALTERNATIVES_FIELD_NUMBER, alternative));
  }

  private static ByteString field(int number, ByteString content) {
    var value = UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build();
    return UnknownFieldSet.newBuilder().addField(number, value).build().toByteString();
  }

  /** Compares the decoders on random transactions, and on damaged copies. */
  private static int countValid(int rounds, BiFunction<Random, Boolean, ByteString> transactions) {
    Random random = new Random(SEED);
    int valid = 0;
    for (int i = 0; i < rounds; i++) {
      ByteString transaction = transactions.apply(random, i % 2 == 0);
      byte[] bytes = CommandCodec.submit(transaction);
      if (i % 5 == 0 && bytes.length > 3) {
        bytes[random.nextInt(3, bytes.length)] = (byte) random.nextInt();
      }
      Command decoded = CommandCodec.decode(bytes);
      assertThat(decoded).as(() -> HexFormat.of().formatHex(bytes)).isEqualTo(byProtobuf(bytes));
      valid += decoded instanceof Command.Submit ? 1 : 0;
    }
    return valid;
  }

  @Test
  void whatIsEncodedIsWhatProtobufWritesAndIsReadInOnePass() throws IOException {
    RandomCommands commands = new RandomCommands(new Random(SEED), 7, true);
    for (int order = 0; order < 1_000; order++) {
      for (Command command : commands.next(order)) {
        if (command instanceof Command.Submit) {
          byte[] encoded = CommandEncoder.encode(command);
          assertThat(TransactionDecoder.decode(encoded)).isEqualTo(command);
          assertThat(dev.ordinal.proto.store.v1.Command.parseFrom(encoded).toByteArray())
              .isEqualTo(encoded);
        }
      }
    }
  }

  private static Command byProtobuf(byte[] bytes) {
    try {
      var message = dev.ordinal.proto.store.v1.Command.parseFrom(bytes);
      return new Command.Submit(MessageDecoder.decode(message.getTransaction()), 0);
    } catch (IOException e) {
      return new Command.Malformed("not an encoded command");
    } catch (IllegalArgumentException e) {
      return new Command.Malformed(String.valueOf(e.getMessage()));
    }
  }

  /** Unless it is {@code tidy}, fields come twice and in any order. */
  private static ByteString message(Descriptor type, Random random, boolean tidy) {
    List<ByteString> fields = new ArrayList<>();
    int chosen = random.nextInt(420);
    for (FieldDescriptor field : type.getFields()) {
      int times = random.nextInt(field.getType() == FieldDescriptor.Type.BYTES ? 20 : 3);
      times = Math.min(times, 1);
      OneofDescriptor oneof = field.getRealContainingOneof();
      if (oneof != null) {
        times = field.equals(oneof.getField(chosen % oneof.getFieldCount())) ? 1 : 0;
      }
      times += (field.isRepeated() || !tidy) && random.nextInt(5) == 0 ? 1 : 0;
      // Steps beside groups are invalid, and a tree of steps has to end.
      if (field.isRepeated()
          && field.getType() == FieldDescriptor.Type.MESSAGE
          && field.getMessageType().equals(Step.getDescriptor())) {
        times = random.nextInt(type.equals(Transaction.getDescriptor()) ? 20 : 2) == 0 ? times : 0;
      }
      for (int i = 0; i < times; i++) {
        var value = value(field, random, tidy).build();
        fields.add(
            UnknownFieldSet.newBuilder().addField(field.getNumber(), value).build().toByteString());
      }
    }
    if (!tidy) {
      Collections.shuffle(fields, random);
    }
    return ByteString.copyFrom(fields);
  }

  private static UnknownFieldSet.Field.Builder value(
      FieldDescriptor field, Random random, boolean tidy) {
    UnknownFieldSet.Field.Builder value = UnknownFieldSet.Field.newBuilder();
    long number = NUMBERS[random.nextInt(NUMBERS.length)];
    if (List.of("amounts", "capacity").contains(field.getName())) {
      return value.addLengthDelimited(
          ByteString.copyFromUtf8(AMOUNTS[random.nextInt(AMOUNTS.length)]));
    }
    if (field.getContainingType().equals(Label.getDescriptor())) {
      return value.addLengthDelimited(
          ByteString.copyFromUtf8(LABELS[random.nextInt(LABELS.length)]));
    }
    return switch (field.getType()) {
      case MESSAGE -> value.addLengthDelimited(message(field.getMessageType(), random, tidy));
      case BYTES, STRING -> value.addLengthDelimited(ByteString.copyFromUtf8("ä" + number));
      case FIXED64 -> value.addFixed64(number);
      case ENUM -> value.addVarint(random.nextBoolean() ? 0 : number);
      default -> value.addVarint(number);
    };
  }
}
