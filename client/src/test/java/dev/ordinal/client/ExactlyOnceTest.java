package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.ErrorInfo;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Whatever is lost on the way, a transaction takes effect once or its outcome is Unknown. */
class ExactlyOnceTest {
  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore first = new ScriptedStore(journal);
  private final ScriptedStore second = new ScriptedStore(journal);

  /**
   * The first call of a JVM loads gRPC. On a busy machine that outlasts the timeout of an attempt,
   * and the client would go to the second replica before a script tells it to.
   */
  @BeforeAll
  static void loadClasses() {
    try (ScriptedStore store = new ScriptedStore(new ModelJournal());
        OrdinalClient client = Patient.builder(List.of(store.address())).build()) {
      client.commit(put("a")).orThrow();
    }
  }

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  private OrdinalClient client() {
    return Patient.connect(List.of(first.address(), second.address()));
  }

  private static Transaction put(String key) {
    return Transaction.blind().put(Key.of(key), Value.of("v")).build();
  }

  @Test
  void aLostReplyIsAskedForAgainAndTheTransactionTakesEffectOnce() {
    first.follow(Script.first(Script.commitAndDrop()));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
      assertThat(client.figures().repeats()).isEqualTo(1);
    }
    assertThat(journal.puts()).containsExactly("a");
  }

  @Test
  void aFrameThatIsRefusedForAnExpiredTokenIsSentAgainEvenWithoutASession() {
    ErrorInfo expired = ErrorInfo.newBuilder().setReason("EXPIRED").build();
    try (OrdinalClient client = Patient.connect(List.of(first.address()))) {
      for (String key : List.of("on a new stream", "on a used stream")) {
        first.refuseNextFrame(StatusDetails.error(Status.Code.UNAUTHENTICATED, expired));
        Transaction once =
            Transaction.blind().put(Key.of(key), Value.of("v")).withoutSession().build();
        assertThat(client.commit(once)).isInstanceOf(Outcome.Committed.class);
      }
    }
    assertThat(journal.puts()).containsExactly("on a new stream", "on a used stream");
  }

  @Test
  void aRepeatCarriesTheSameSessionAndSequence() {
    first.follow(Script.first(Script.commitAndDrop()));
    try (OrdinalClient client = client()) {
      client.commit(put("a")).orThrow();
    }
    TaggedTransaction original = first.received().get(0);
    TaggedTransaction repeat = second.received().get(0);
    assertThat(repeat.getTransaction()).isEqualTo(original.getTransaction());
  }

  @Test
  void anUndeterminedTransactionIsRepeatedAtTheNewLeader() {
    first.follow(Script.first(Script.commitUndetermined(), Script.notLeader(second.address())));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(journal.puts()).containsExactly("a");
    assertThat(second.received()).hasSize(1);
  }

  @Test
  void aHintIsFollowedToALeaderThatWasNotConfigured() {
    first.follow(Script.always(Script.notLeader(second.address())));
    try (OrdinalClient client = Patient.connect(List.of(first.address()))) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
  }

  @Test
  void anOverloadedReplicaIsAskedAgainLater() {
    first.follow(Script.first(Script.overloaded(), Script.overloaded()));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(first.received()).hasSize(3);
  }

  @Test
  void aReplyThatComesTwiceCountsOnce() {
    first.follow(Script.first(Script.answerTwice()));
    try (OrdinalClient client = client()) {
      long order = client.commit(put("a")).orThrow().order().value();
      assertThat(client.commit(put("b"))).isEqualTo(committedAt(order + 1));
    }
    assertThat(journal.puts()).containsExactly("a", "b");
  }

  @Test
  void aDroppedTransactionOfNoSessionIsUnknownAndNotRepeated() {
    first.follow(Script.first(Script.commitAndDrop()));
    Transaction once = Transaction.blind().put(Key.of("a"), Value.of("v")).withoutSession().build();
    try (OrdinalClient client = client()) {
      assertThat(client.commit(once)).isInstanceOf(Outcome.Unknown.class);
    }
    assertThat(journal.puts()).containsExactly("a");
    assertThat(second.received()).isEmpty();
  }

  /** The store would take it for the successor of the one that it knows. */
  @Test
  void whatRestsOnATransactionThatIsNotInItsSessionIsNotSent() {
    Transaction next = Transaction.afterPrevious().put(Key.of("b"), Value.of("v")).build();
    Transaction once = Transaction.blind().put(Key.of("c"), Value.of("v")).withoutSession().build();
    try (OrdinalClient client = client()) {
      client.commit(put("a")).orThrow();
      assertThat(client.commit(next)).isInstanceOf(Outcome.Committed.class);
      client.commit(once).orThrow();
      assertThat(client.commit(next)).isInstanceOf(Outcome.NotAccepted.class);
    }
    assertThat(journal.puts()).containsExactly("a", "b", "c");
  }

  @Test
  void aTransactionOfNoSessionThatWasNotAcceptedIsSentAgain() {
    first.follow(Script.always(Script.notLeader(second.address())));
    Transaction once = Transaction.blind().put(Key.of("a"), Value.of("v")).withoutSession().build();
    try (OrdinalClient client = client()) {
      assertThat(client.commit(once)).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(journal.sessionsOpened()).isZero();
  }

  @Test
  void whatTheStoreCallsInvalidIsNotRepeated() {
    first.follow(Script.always(Script.invalid("too many labels")));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isEqualTo(new Outcome.Invalid("too many labels"));
    }
    assertThat(first.received()).hasSize(1);
  }

  /** As if the right to it was taken away after it had committed. */
  @Test
  void whatOnlyItsRepeatIsCalledInvalidForIsUnknown() {
    first.follow(Script.first(Script.commitAndDrop()));
    second.follow(Script.always(Script.invalid("it may not write a")));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a")))
          .isInstanceOfSatisfying(
              Outcome.Unknown.class,
              unknown -> assertThat(unknown.reason()).isEqualTo("it may not write a"));
    }
    assertThat(journal.puts()).containsExactly("a");
  }

  @Test
  void aForgottenSessionIsReplacedIfTheTransactionNeverBegan() {
    try (OrdinalClient client = client()) {
      client.commit(put("a")).orThrow();
      journal.loseSessions();
      assertThat(client.commit(put("b"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(journal.sessionsOpened()).isEqualTo(2);
    assertThat(journal.puts()).containsExactly("a", "b");
  }

  @Test
  void aForgottenSessionLeavesATransactionUnknownThatMayHaveHappened() {
    first.follow(
        Script.first((store, transaction, answers) -> {
          store.commit(transaction.getTransaction());
          store.loseSessions();
          return false;
        }));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Unknown.class);
    }
    assertThat(journal.puts()).containsExactly("a");
  }

  @Test
  void sequencesAreDenseAndAcknowledgedAsTheyAreAnswered() {
    try (OrdinalClient client = client()) {
      for (int i = 0; i < 1_000; i++) {
        client.commit(put("k" + i)).orThrow();
      }
    }
    assertThat(first.received())
        .extracting(each -> each.getTransaction().getSequence())
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 1_000).boxed().toList());
    assertThat(first.received())
        .allSatisfy(each ->
            assertThat(each.getTransaction().getAcknowledgedThrough())
                .isEqualTo(each.getTransaction().getSequence() - 1));
  }

  @Test
  void unaryCommitsAreRepeatedInTheSameWay() {
    first.follow(Script.first(Script.commitAndDrop(), Script.commitUndetermined()));
    try (OrdinalClient client = Patient.builder(List.of(first.address())).unary(true).build()) {
      List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
      IntStream.range(0, 50).forEach(i -> outcomes.add(client.commitAsync(put("k" + i))));
      assertThat(outcomes).allSatisfy(each -> assertThat(each.join().isCommitted()).isTrue());
    }
    assertThat(journal.puts()).hasSize(50).doesNotHaveDuplicates();
  }

  @Test
  void aDeadLeaderThatIsNamedAgainAndAgainHoldsNothingUp() {
    first.close();
    Script.Step stale = Script.notLeader(first.address());
    second.follow(Script.first(stale, stale, stale));
    try (OrdinalClient client = Patient.connect(List.of(second.address(), first.address()))) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(second.received()).hasSize(4);
  }

  @Test
  void aLeaderThatIsNamedAndOnlyAcceptsConnectionsIsLeftForAnother() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      second.follow(Script.first(Script.notLeader("127.0.0.1:" + mute.getLocalPort())));
      try (OrdinalClient client = Patient.connect(List.of(second.address()))) {
        assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
      }
    }
  }

  @Test
  void hintsToALeaderThatCannotBeReachedKeepNobodyFromBeingAsked() {
    ClientLoop loop = new ClientLoop();
    Replicas replicas =
        new Replicas(loop, OrdinalClient.builder(List.of("a:1", "b:2", "c:3")).settings(), 0);
    List<String> asked = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      asked.add(replicas.leader());
      replicas.hinted(replicas.leader(), "nowhere:4");
      replicas.leaderFailed("nowhere:4");
    }
    assertThat(asked).containsExactly("a:1", "b:2", "c:3", "a:1");
    loop.close();
  }

  @Test
  void anOldHintDoesNotTakeAwayTheLeaderThatWasFoundSince() {
    ClientLoop loop = new ClientLoop();
    Replicas replicas =
        new Replicas(loop, OrdinalClient.builder(List.of("a:1", "b:2", "c:3")).settings(), 0);
    replicas.hinted("a:1", "c:3");
    replicas.hinted("a:1", "b:2");
    assertThat(replicas.leader()).isEqualTo("c:3");
    loop.close();
  }

  @Test
  void closingClosesTheSessionWhoseOutcomesAreAllKnown() {
    OrdinalClient client = client();
    client.commit(put("a")).orThrow();
    client.close();
    assertThat(journal.closedSessions()).hasSize(1);
    assertThat(client.commit(put("b"))).isInstanceOf(Outcome.NotAccepted.class);
  }

  private static Outcome.Committed committedAt(long order) {
    return new Outcome.Committed(
        OrderId.of(order), List.of(new GroupOutcome.Accepted(0)), Map.of());
  }
}
