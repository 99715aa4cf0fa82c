package dev.ordinal.journal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnknownFieldsTest {
  private static final UnknownFieldSet NEWER =
      UnknownFieldSet.newBuilder()
          .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  @Test
  void theyAreFoundInEveryPartOfATransaction() {
    List<Message> newer = newer(Transaction.getDefaultInstance(), 6);
    assertThat(newer).hasSizeGreaterThan(10);
    assertThat(newer)
        .allSatisfy(each ->
            assertThat(CommandCodec.decodeSent(CommandCodec.submit(each.toByteString())))
                .asString()
                .contains("upgrade the store"));
  }

  @Test
  void aTransactionThatHasThemIsRefusedAtTheDoorAndAppliedFromTheLog() {
    Put put = Put.newBuilder().setValue(ByteString.EMPTY).setUnknownFields(NEWER).build();
    Operation operation =
        Operation.newBuilder().setKey(ByteString.copyFromUtf8("k")).setPut(put).build();
    Group group =
        Group.newBuilder()
            .addAlternatives(Alternative.newBuilder().addOperations(operation))
            .build();
    byte[] command =
        CommandCodec.submit(Transaction.newBuilder().addGroups(group).build().toByteString());
    assertThat(CommandCodec.decodeSent(command))
        .isInstanceOfSatisfying(
            Command.Malformed.class,
            malformed -> assertThat(malformed.reason()).contains("upgrade the store"));
    assertThat(CommandCodec.decode(command)).isInstanceOf(Command.Submit.class);
  }

  /**
   * Copies of {@code message} with one unknown field: in itself, or in a part up to {@code depth}
   * below.
   */
  private static List<Message> newer(Message message, int depth) {
    List<Message> all = new ArrayList<>();
    all.add(message.toBuilder().setUnknownFields(NEWER).build());
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (depth > 0 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        for (Message part :
            newer(message.newBuilderForType().newBuilderForField(field).build(), depth - 1)) {
          Message.Builder whole = message.toBuilder();
          all.add(
              field.isRepeated()
                  ? whole.addRepeatedField(field, part).build()
                  : whole.setField(field, part).build());
        }
      }
    }
    return all;
  }
}
