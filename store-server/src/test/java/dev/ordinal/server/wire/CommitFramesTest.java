package dev.ordinal.server.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommitFramesTest {
  @Test
  void aTransactionCutOutIsTheCommandThatEncodesIt() throws InvalidProtocolBufferException {
    for (long seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      CommitFrame.Builder frame = CommitFrame.newBuilder();
      List<Command> commands = new ArrayList<>();
      for (int i = random.nextInt(5); i >= 0; i--) {
        Transaction transaction = transaction(random);
        frame.addTransactions(
            TaggedTransaction.newBuilder().setTag(random.nextLong()).setTransaction(transaction));
        commands.add(Command.newBuilder().setTransaction(transaction).build());
      }
      List<CommitFrames.Submission> cut =
          CommitFrames.ofFrame(frame.build().toByteArray()).submissions();
      assertThat(cut).as("seed %d", seed).hasSameSizeAs(commands);
      for (int i = 0; i < cut.size(); i++) {
        assertThat(cut.get(i).tag()).isEqualTo(frame.getTransactions(i).getTag());
        assertThat(cut.get(i).command().bytes()).isEqualTo(commands.get(i).toByteArray());
      }
    }
  }

  @Test
  void nothingButTheTransactionOfARequestBecomesACommand() throws InvalidProtocolBufferException {
    Transaction transaction = transaction(new Random(1));
    CommitRequest request = CommitRequest.newBuilder().setTransaction(transaction).build();
    Command command = Command.newBuilder().setTransaction(transaction).build();
    assertThat(CommitFrames.ofRequest(request.toByteArray()).bytes())
        .isEqualTo(command.toByteArray());
    byte[] smuggled =
        Command.newBuilder()
            .setCloseSession(dev.ordinal.proto.store.v1.CloseSession.newBuilder().setSession(7))
            .build()
            .toByteArray();
    assertThat(Command.parseFrom(CommitFrames.ofRequest(smuggled).bytes()))
        .isEqualTo(Command.newBuilder().setTransaction(Transaction.getDefaultInstance()).build());
  }

  @Test
  void bytesThatAreNoFrameAreRefused() {
    byte[] cutOff = {10, 100, 1, 2, 3};
    assertThatThrownBy(() -> CommitFrames.ofFrame(cutOff))
        .isInstanceOf(InvalidProtocolBufferException.class);
    assertThatThrownBy(() -> CommitFrames.ofRequest(cutOff))
        .isInstanceOf(InvalidProtocolBufferException.class);
  }

  @Test
  void aTransactionInPiecesIsMergedAsProtobufMergesIt() throws InvalidProtocolBufferException {
    for (long seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      ByteString request = ByteString.EMPTY;
      ByteString tagged = ByteString.EMPTY;
      for (int i = random.nextInt(4); i >= 0; i--) {
        Transaction piece =
            random.nextInt(4) == 0 ? Transaction.getDefaultInstance() : transaction(random);
        request =
            request.concat(CommitRequest.newBuilder().setTransaction(piece).build().toByteString());
        tagged =
            tagged.concat(
                TaggedTransaction.newBuilder()
                    .setTag(random.nextInt(3))
                    .setRowsWanted(random.nextBoolean())
                    .setTransaction(piece)
                    .build()
                    .toByteString());
      }
      TaggedTransaction merged = TaggedTransaction.parseFrom(tagged);
      Command command = Command.newBuilder().setTransaction(merged.getTransaction()).build();
      byte[] frame = field(CommitFrame.TRANSACTIONS_FIELD_NUMBER, tagged).toByteArray();
      CommitFrames.Submission cut = CommitFrames.ofFrame(frame).submissions().getFirst();

      assertThat(Command.parseFrom(CommitFrames.ofRequest(request.toByteArray()).bytes()))
          .as("seed %d", seed)
          .isEqualTo(command);
      assertThat(Command.parseFrom(cut.command().bytes())).as("seed %d", seed).isEqualTo(command);
      assertThat(cut.tag()).isEqualTo(merged.getTag());
      assertThat(cut.rowsWanted()).isEqualTo(merged.getRowsWanted());
    }
  }

  @Test
  void piecesThatAreCutInsideAFieldAreRefused() {
    ByteString whole = transaction(new Random(1)).toByteString();
    int number = CommitRequest.TRANSACTION_FIELD_NUMBER;
    assertRefusedAsByProtobuf(
        field(number, whole.substring(0, 2))
            .concat(field(number, whole.substring(2)))
            .toByteArray());
  }

  @Test
  void theEndOfAGroupThatNeverBeganIsRefused() {
    assertRefusedAsByProtobuf(new byte[] {7 << 3 | WireFormat.WIRETYPE_END_GROUP});
  }

  private static void assertRefusedAsByProtobuf(byte[] request) {
    assertThatThrownBy(() -> CommitRequest.parseFrom(request))
        .isInstanceOf(InvalidProtocolBufferException.class);
    assertThatThrownBy(() -> CommitFrames.ofRequest(request))
        .isInstanceOf(InvalidProtocolBufferException.class);
  }

  private static ByteString field(int number, ByteString content) {
    return UnknownFieldSet.newBuilder()
        .addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build())
        .build()
        .toByteString();
  }

  private static Transaction transaction(Random random) {
    return Transaction.newBuilder()
        .setSession(random.nextLong())
        .setReadOrder(random.nextInt(1_000))
        .addLabels(Label.newBuilder().setName("n".repeat(random.nextInt(300))))
        .build();
  }
}
