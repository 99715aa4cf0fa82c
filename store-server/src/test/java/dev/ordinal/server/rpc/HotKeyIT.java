package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.Outcome;
import dev.ordinal.proto.store.v1.ReadKey;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Turn;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Many read one key and change it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HotKeyIT {
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aRefusalSaysWhatTheKeysHoldNowThatWereRead() {
    long before = committed("refused", "1");
    long winner = committed("refused", "2");
    TaggedOutcome told = answer(write("refused", before).setRowsWanted(true));
    assertThat(told.getOutcome().getRefused().getGroups(0).getRefusal().getOrder())
        .isEqualTo(winner);
    assertThat(told.getPresent().getOrder()).isGreaterThanOrEqualTo(winner);
    assertThat(told.getPresent().getRowsList())
        .singleElement()
        .satisfies(row -> {
          assertThat(row.getKey()).isEqualTo(bytes("refused"));
          assertThat(row.getValue()).isEqualTo(bytes("2"));
          assertThat(row.getModifiedAt()).isEqualTo(winner);
        });
    assertThat(answer(write("refused", before)).hasPresent()).isFalse();
  }

  @Test
  void whatIsTooMuchForAnAnswerHasToBeRead() {
    long before = committed("large", "1");
    committed("large", "2".repeat(100_000));
    TaggedOutcome told = answer(write("large", before).setRowsWanted(true));
    assertThat(told.getOutcome().hasRefused()).isTrue();
    assertThat(told.hasPresent()).isFalse();
  }

  @Test
  void allWhoTakeTurnsComeToChangeTheKey() {
    committed("turns", "0");
    List<CompletableFuture<Long>> all =
        IntStream.range(0, 20)
            .mapToObj(i -> CompletableFuture.supplyAsync(this::changeInTurn))
            .toList();
    assertThat(all).extracting(CompletableFuture::join).doesNotHaveDuplicates();
  }

  /** A turn can end before its owner was fast enough: then it takes another. */
  private long changeInTurn() {
    while (true) {
      long readAt = inTurn("turns", 1_000).getOrder();
      Outcome outcome = answer(write("turns", readAt)).getOutcome();
      if (outcome.hasCommitted()) {
        return outcome.getCommitted().getOrder();
      }
      assertThat(outcome.hasRefused()).isTrue();
    }
  }

  @Test
  void aTurnPassesOnIfNothingComesOfIt() {
    committed("idle", "1");
    for (int i = 0; i < 5; i++) {
      assertThat(inTurn("idle", 1).getRowsCount()).isEqualTo(1);
    }
  }

  @Test
  void aTurnComesWithTheOtherKeysOfItsRead() {
    committed("both-a", "1");
    committed("both-b", "2");
    ReadReply reply = leader().read(turn("both-a", 1).addKeys(bytes("both-b")).build());
    assertThat(reply.getRowsList())
        .map(row -> row.getValue().toStringUtf8())
        .containsExactly("1", "2");
  }

  @Test
  void aTurnIsForAKeyThatIsRead() {
    ReadRequest.Builder other = turn("a", 1).clearKeys().addKeys(bytes("b"));
    StatusRuntimeException error =
        catchThrowableOfType(StatusRuntimeException.class, () -> leader().read(other.build()));
    assertThat(reason(error)).isEqualTo("TURN_WITHOUT_KEY");
  }

  /** Its read index is put off until its turn, and those of the readers before it are too old. */
  @Test
  void aReadAtTheEndOfALongQueueIsNotAnsweredWithoutAQuorum(@TempDir Path folder) {
    try (TestCluster own = TestCluster.start(folder, 2)) {
      int leader = own.awaitLeader();
      var reads = StoreGrpc.newFutureStub(own.channel(leader));
      for (int i = 0; i < 5; i++) {
        var _ = reads.read(turn("cut-off", 300).build());
      }
      own.stub(leader).read(turn("cut-off", 1).clearTurn().build()); // now all five have queued
      own.stop(3 - leader);

      StatusRuntimeException error =
          catchThrowableOfType(
              StatusRuntimeException.class,
              () ->
                  own.stub(leader).withDeadlineAfter(3, SECONDS).read(turn("cut-off", 1).build()));

      assertThat(error).isNotNull();
    }
  }

  @Test
  void aReadAtTheEndOfALongQueueSeesTheLastCommit() {
    var reads = StoreGrpc.newFutureStub(cluster.channel(cluster.awaitLeader()));
    for (int i = 0; i < 6; i++) {
      var _ = reads.read(turn("long", 50).build());
    }
    long order = committed("long", "1");

    assertThat(inTurn("long", 1).getRows(0).getModifiedAt()).isEqualTo(order);
  }

  private ReadReply inTurn(String key, int millis) {
    return leader().read(turn(key, millis).build());
  }

  private static ReadRequest.Builder turn(String key, int millis) {
    return ReadRequest.newBuilder()
        .addKeys(bytes(key))
        .setLinearizable(Linearizable.getDefaultInstance())
        .setTurn(Turn.newBuilder().setKey(bytes(key)).setMillis(millis));
  }

  private TaggedTransaction.Builder write(String key, long readAt) {
    var write =
        transaction(put(key, "next"))
            .setReadOrder(readAt)
            .setHistory(cluster.status(1).getHistory());
    Group group =
        write.getGroups(0).toBuilder().addReadKeys(ReadKey.newBuilder().setKey(bytes(key))).build();
    return TaggedTransaction.newBuilder().setTag(1).setTransaction(write.setGroups(0, group));
  }

  /** The answer to one transaction on a stream of its own. */
  private TaggedOutcome answer(TaggedTransaction.Builder sent) {
    CompletableFuture<TaggedOutcome> answer = new CompletableFuture<>();
    StreamObserver<CommitFrame> stream =
        StoreGrpc.newStub(cluster.channel(cluster.awaitLeader()))
            .commitStream(
                new StreamObserver<>() {
                  @Override
                  public void onNext(CommitReplyFrame frame) {
                    frame.getOutcomesList().forEach(answer::complete);
                  }

                  @Override
                  public void onError(Throwable cause) {
                    answer.completeExceptionally(cause);
                  }

                  @Override
                  public void onCompleted() {}
                });
    stream.onNext(CommitFrame.newBuilder().addTransactions(sent).build());
    TaggedOutcome told = answer.join();
    stream.onCompleted();
    return told;
  }

  private long committed(String key, String value) {
    return leader().commit(commit(transaction(put(key, value)))).getCommitted().getOrder();
  }

  private StoreGrpc.StoreBlockingStub leader() {
    return cluster.stub(cluster.awaitLeader());
  }
}
