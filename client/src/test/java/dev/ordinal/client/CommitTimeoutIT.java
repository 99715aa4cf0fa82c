package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.commit.Session;
import dev.ordinal.proto.store.v1.NotAccepted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of a commit when the timeout of an attempt, or its own, passes. */
@Tag("store")
class CommitTimeoutIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final SkippingTransport time = SkippingTransport.stopped();
  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore first = new ScriptedStore(journal);
  private final ScriptedStore second = new ScriptedStore(journal);

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  private OrdinalClient client() {
    return OrdinalClient.builder(List.of(first.address(), second.address()))
        .commitTimeout(Duration.ofDays(1))
        .build(time);
  }

  private static Transaction put(String key) {
    return Transaction.blind().put(Key.of(key), Value.of("v")).build();
  }

  @Test
  void aPauseThatEndsAtTheDeadlineIsFollowedByNoCopy() {
    first.follow(
        Script.first(Script.answer(), Script.refuseForAMinute(NotAccepted.Reason.OVERLOADED)));
    try (OrdinalClient client = impatient()) {
      client.commit(put("opens the session")).orThrow();
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.NotAccepted.class);
    }
    assertThat(first.received()).hasSize(2);
  }

  @Test
  void whatWaitsBehindOthersDoesNotBlameTheConnection() {
    try (OrdinalClient client = impatient()) {
      client.commit(put("a")).orThrow();
      first.follow(Script.always(Script.commitInSilence()));
      for (int i = 0; i < Session.WINDOW; i++) {
        var _ = client.commitAsync(put("b"));
      }
      CompletableFuture<Outcome> behind = client.commitAsync(put("c"));
      await().until(() -> first.received().size() > Session.WINDOW);
      time.skip(TIMEOUT);

      assertThat(behind.join()).asString().doesNotContain("could be reached");
    }
  }

  @Test
  void aStoreThatIsNotThereIsNotAccepted() {
    first.close();
    try (OrdinalClient client =
        OrdinalClient.builder(List.of(first.address()))
            .commitTimeout(Duration.ofSeconds(1))
            .build()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.NotAccepted.class);
    }
  }

  @Test
  void aReplicaThatOnlyRefusesIsLeftForAnother() {
    first.follow(Script.always(time.lasting(Duration.ofSeconds(1), Script.overloaded())));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(second.received()).hasSize(1);
  }

  @Test
  void aReplicaThatFallsSilentIsLeftForAnother() {
    first.follow(Script.always(time.lasting(TIMEOUT, Script.commitInSilence())));
    try (OrdinalClient client = client()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.Committed.class);
    }
    assertThat(second.received()).hasSize(1);
    assertThat(journal.puts()).containsExactly("a");
  }

  @Test
  void whatIsRefusedForOverloadToTheEndIsNotAcceptedAndSaysWhy() {
    first.follow(Script.first(Script.refuseForAMinute(NotAccepted.Reason.OVERLOADED)));
    try (OrdinalClient client = impatient()) {
      assertThat(client.commit(put("a")))
          .isInstanceOfSatisfying(
              Outcome.NotAccepted.class,
              refused -> assertThat(refused.reason()).containsIgnoringCase("overloaded"));
    }
    assertThat(journal.puts()).isEmpty();
  }

  @Test
  void anOutcomeIsAcknowledgedOnlyWhenAllBeforeItAreKnown() {
    first.follow(Script.first(Script.silence()));
    try (OrdinalClient client = impatient()) {
      CompletableFuture<Outcome> stuck = client.commitAsync(put("stuck"));
      for (int i = 0; i < 10; i++) {
        client.commit(put("k" + i)).orThrow();
      }
      assertThat(first.received())
          .allSatisfy(each -> assertThat(each.getTransaction().getAcknowledgedThrough()).isZero());
      time.skip(TIMEOUT);
      assertThat(stuck.join()).isInstanceOf(Outcome.Unknown.class);
    }
  }

  @Test
  void afterAnUnknownOutcomeANewSessionGoesOnAndTheOldKeepsIt() {
    first.follow(Script.first(time.lasting(TIMEOUT, Script.commitInSilence())));
    try (OrdinalClient client = impatient()) {
      Outcome.Unknown unknown = (Outcome.Unknown) client.commit(put("a"));
      client.commit(put("b")).orThrow();
      assertThat(journal.acknowledgedThrough(unknown.transaction().orElseThrow().session()))
          .isZero();
    }
    assertThat(journal.sessionsOpened()).isEqualTo(2);
  }

  @Test
  void whatNoReplicaTakesIsNotAcceptedRatherThanUnknown() {
    first.follow(Script.first(Script.refuseForAMinute(NotAccepted.Reason.NOT_LEADER)));
    try (OrdinalClient client = impatient()) {
      assertThat(client.commit(put("a"))).isInstanceOf(Outcome.NotAccepted.class);
    }
  }

  @Test
  void silenceUntilTheDeadlineIsUnknownAndCanBeAskedForLater() {
    first.follow(Script.always(time.lasting(TIMEOUT, Script.commitInSilence())));
    try (OrdinalClient client = impatient()) {
      Outcome outcome = client.commit(put("a"));
      assertThat(outcome).isInstanceOf(Outcome.Unknown.class);
      Outcome.Unknown unknown = (Outcome.Unknown) outcome;
      TransactionId id = unknown.transaction().orElseThrow();
      assertThat(client.queryOutcome(id))
          .contains(
              new Outcome.Committed(
                  OrderId.of(1), List.of(new GroupOutcome.Accepted(0)), Map.of()));
      assertThat(client.queryOutcomeAsync(id).join())
          .contains(
              new Outcome.Committed(
                  OrderId.of(1), List.of(new GroupOutcome.Accepted(0)), Map.of()));
    }
  }

  @Test
  void aTransactionThatIsPassedOverIsAskedForAgain() {
    first.follow(Script.first(Script.commitInSilence()));
    try (OrdinalClient client = client()) {
      CompletableFuture<Outcome> passedOver = client.commitAsync(put("passed over"));
      for (int i = 0; !passedOver.isDone(); i++) {
        client.commit(put("k" + i)).orThrow();
        time.skip(Duration.ofSeconds(1));
      }
      assertThat(passedOver.join())
          .isEqualTo(
              new Outcome.Committed(
                  OrderId.of(1), List.of(new GroupOutcome.Accepted(0)), Map.of()));
    }
    assertThat(journal.puts()).doesNotHaveDuplicates();
  }

  private OrdinalClient impatient() {
    time.skipPausesOf(TIMEOUT);
    return OrdinalClient.builder(List.of(first.address())).commitTimeout(TIMEOUT).build(time);
  }
}
