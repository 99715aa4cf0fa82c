package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.internal.StoreClient;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.proto.store.v1.StateRows;
import dev.ordinal.proto.store.v1.SubscribeReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Nobody waits for himself, and a replica that is silent costs a part of the time, not all. */
@Tag("store")
class WaitingIT {
  private static final Key KEY = Key.of("key");

  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore store = new ScriptedStore(journal);
  private final MuteReplica mute = new MuteReplica();
  private final OrdinalClient client = Patient.connect(List.of(store.address()));

  @AfterEach
  void close() {
    client.close();
    store.close();
    mute.close();
  }

  private static Transaction put() {
    return Transaction.blind().put(KEY, Value.of("v")).build();
  }

  private static Arguments call(String name, Function<OrdinalClient, Object> call) {
    return Arguments.of(name, call);
  }

  private static Stream<Arguments> calls() {
    return Stream.of(
        call("commit", client -> client.commit(put())),
        call("commitAsync", client -> client.commitAsync(put()).join()),
        call("what is chained", client -> client.commitAsync(put()).thenApply(x -> x).join()),
        call("get", client -> client.snapshot().get(KEY)),
        call("getAllAsync", client -> client.snapshot().getAllAsync(List.of(KEY)).join()),
        call("transact", client -> client.transact(view -> view.get(KEY))),
        call("mirror", client -> client.mirror(List.of()).awaitLoaded().join()),
        call("lease", client -> client.lease(Duration.ofSeconds(9))),
        call("status", client -> client.admin().status(client.addresses().get(0))),
        call("retention", client -> client.admin().retention().release("hold")),
        call("members", client -> client.admin().membership().change(new MemberChange.Remove(3))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("calls")
  void aCallbackThatWouldWaitForItselfIsRefused(String name, Function<OrdinalClient, Object> call) {
    CompletableFuture<Object> answer = store.callback(client, () -> call.apply(client));
    assertThatThrownBy(answer::join)
        .cause()
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("must not wait");
  }

  @Test
  void aLoopThatIsOnlySlowIsNotCalledBlocked() throws InterruptedException {
    ClientLoop loop = new ClientLoop();
    CompletableFuture<String> answer =
        new CompletableFuture<String>().completeOnTimeout("late", 3, TimeUnit.SECONDS);
    loop.later(() -> {
      while (!answer.isDone()) {
        Thread.onSpinWait();
      }
    });
    try {
      assertThat(loop.await(answer, Duration.ZERO)).isEqualTo("late");
    } finally {
      loop.close();
    }
  }

  @Test
  void aListenerDoesNotWaitForItsOwnMirrorAndMayAskTheStore() {
    client.commit(put()).orThrow();
    Mirror mirror = client.mirror(List.of());
    CompletableFuture<String> refused = new CompletableFuture<>();
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    mirror.listen(event -> {
      try {
        mirror.awaitOrder(OrderId.of(9)).join();
      } catch (IllegalStateException e) {
        refused.complete(e.getMessage());
      }
    });
    mirror.listen(event ->
        answered.complete(client.transact(mirror, view -> view.get(KEY).isPresent()).value()));
    await().until(() -> !store.subscriptions().isEmpty());
    store.publish(
        SubscribeReply.newBuilder()
            .setHistory(ModelJournal.HISTORY)
            .setState(StateRows.newBuilder().setOrder(1).setLast(true))
            .build());
    assertThat(refused.join()).contains("must not wait");
    assertThat(answered.join()).isTrue();
  }

  @Test
  void aMirrorThatHearsNothingKeepsNoTransactionWaiting() {
    client.commit(put()).orThrow();
    try (OrdinalClient hurried =
        OrdinalClient.builder(List.of(store.address()))
            .readTimeout(Duration.ofSeconds(1))
            .build(SkippingTransport.stopped())) {
      Mirror silent = hurried.mirror(List.of());
      assertThat(hurried.transact(silent, view -> view.get(KEY).isPresent()).value()).isTrue();
    }
  }

  @Test
  void aFutureThatItsCallerEndsTakesNoRoom() {
    store.follow(Script.first(Script.silence()));
    SkippingTransport time = SkippingTransport.stopped();
    OrdinalClient narrow = Patient.builder(List.of(store.address())).outstandingMax(1).build(time);
    try (narrow) {
      CompletableFuture<Outcome> given = narrow.commitAsync(put());
      given.cancel(true);
      assertThatThrownBy(given::join).isInstanceOf(CancellationException.class);
      await().until(() -> !store.received().isEmpty());
      time.skip(Patient.TIMEOUT);
      await().until(() -> narrow.commit(put()).isCommitted());
    }
  }

  private OrdinalClient mostlyMute(boolean unary) {
    return after(mute.address(), unary);
  }

  private OrdinalClient after(String first, boolean unary) {
    return Patient.builder(List.of(first, store.address())).unary(unary).build();
  }

  @Test
  void aMuteReplicaLeavesTimeForAnother() {
    try (OrdinalClient hurried = mostlyMute(false)) {
      assertThat(hurried.commit(put()).isCommitted()).isTrue();
    }
    try (OrdinalClient hurried = mostlyMute(true)) {
      assertThat(hurried.commit(Transaction.blind().put(KEY, Value.of("w")).build()).isCommitted())
          .isTrue();
    }
    try (OrdinalClient hurried = mostlyMute(false)) {
      assertThat(hurried.snapshot().get(KEY)).isPresent();
      assertThat(hurried.lease(Duration.ofMinutes(1)).isHeld()).isTrue();
    }
  }

  @Test
  void aClientFindsAReplicaThatItWasNotToldOf() {
    try (ScriptedStore leader = new ScriptedStore(journal)) {
      store.tellMembers(List.of(store.address(), leader.address()));
      store.follow(Script.always(Script.notLeader("")));
      assertThat(client.commit(put()).isCommitted()).isTrue();
      assertThat(leader.received()).hasSize(1);
    }
  }

  @Test
  void aNameThatNobodyKnowsLeavesTimeForAnother() {
    try (OrdinalClient hurried = after("no-such-replica.invalid:7411", false)) {
      assertThat(hurried.commit(put()).isCommitted()).isTrue();
      assertThat(hurried.snapshot().get(KEY)).isPresent();
    }
  }

  @Test
  void aTransactionWithoutASessionIsSentToTheReplicaThatSpeaks() {
    Transaction once = Transaction.blind().put(KEY, Value.of("v")).withoutSession().build();
    try (OrdinalClient hurried = mostlyMute(false)) {
      assertThat(hurried.commit(once).isCommitted()).isTrue();
    }
  }

  @Test
  void whatThrowsOnTheClientsThreadEndsWhatWaitsForIt() {
    ClientSettings checked =
        OrdinalClient.builder(List.of("127.0.0.1:1"))
            .commitTimeout(Duration.ofSeconds(3))
            .settings();
    ClientSettings broken =
        new ClientSettings(
            List.of("no address"),
            checked.name(),
            checked.commitTimeout(),
            checked.readTimeout(),
            checked.bounds(),
            checked.wire());
    Transaction once = Transaction.blind().put(KEY, Value.of("v")).withoutSession().build();
    try (OrdinalClient unlucky = new StoreClient(broken, new NettyTransport())) {
      assertThatThrownBy(() -> unlucky.snapshot().get(KEY)).isInstanceOf(OrdinalException.class);
      assertThat(List.of(unlucky.commit(put()), unlucky.commit(once)))
          .allSatisfy(outcome ->
              assertThat(outcome)
                  .isInstanceOfSatisfying(
                      Outcome.NotAccepted.class,
                      refused -> assertThat(refused.reason()).contains("Exception")));
    }
  }
}
