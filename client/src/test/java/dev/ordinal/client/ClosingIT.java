package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.commit.Committer;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.proto.store.v1.StoreGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever waits for a client that is closed is told, whatever it waits for. */
@Tag("store")
class ClosingIT {
  private static final Key KEY = Key.of("key");

  private final MuteReplica mute = new MuteReplica();
  private final ScriptedStore store = new ScriptedStore(new ModelJournal());
  private final OrdinalClient client = patient(mute.address());

  @AfterEach
  void close() {
    client.close();
    store.close();
    mute.close();
  }

  /** Nothing but its end ends a call of it, except commits, which it waits for. */
  private static OrdinalClient patient(String address) {
    return builder(address).build();
  }

  /** No commit of it times out, but it soon notices a callback that blocks it. */
  private static OrdinalClient timeless(String address) {
    return builder(address).build(SkippingTransport.stopped());
  }

  private static ClientBuilder builder(String address) {
    return OrdinalClient.builder(List.of(address))
        .readTimeout(Duration.ofSeconds(Long.MAX_VALUE))
        .commitTimeout(Duration.ofMillis(500));
  }

  private static Transaction put() {
    return Transaction.blind().put(KEY, Value.of("v")).build();
  }

  private static Arguments call(String name, Function<OrdinalClient, Object> call) {
    return Arguments.of(name, call);
  }

  private static Stream<Arguments> calls() {
    return Stream.of(
        call("get", client -> client.snapshot().get(KEY)),
        call("order", client -> client.snapshot().order()),
        call("scan", client -> client.snapshot().scan(KeyRange.all()).count()),
        call("getAllAsync", client -> client.snapshot().getAllAsync(List.of(KEY)).join()),
        call("transact", client -> client.transact(view -> view.get(KEY))),
        call(
            "transact on a mirror",
            client -> client.transact(client.mirror(List.of()), view -> view.get(KEY))),
        call("awaitLoaded", client -> client.mirror(List.of()).awaitLoaded().join()),
        call("awaitCurrent", client -> client.mirror(List.of()).awaitCurrent().join()),
        call("awaitOrder", client -> client.mirror(List.of()).awaitOrder(OrderId.of(1)).join()),
        call("lease", client -> client.lease(Duration.ofSeconds(9))),
        call("leaseFor", client -> client.leaseFor(Duration.ofSeconds(9))),
        call("leaseAsync", client -> client.leaseAsync(Duration.ofSeconds(9)).join()),
        call("queryOutcome", client -> client.queryOutcome(new TransactionId(1, 1))),
        call("status", client -> client.admin().status(client.addresses().get(0))),
        call("retention status", client -> client.admin().retention().status()),
        call("retention change", client -> client.admin().retention().release("hold")),
        call("members", client -> client.admin().membership().list()),
        call(
            "change of members",
            client -> client.admin().membership().change(new MemberChange.Remove(3))),
        call(
            "change of leaders",
            client -> {
              client.admin().membership().transferLeadership(2);
              return client;
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("calls")
  void aCallUnderWayEnds(String name, Function<OrdinalClient, Object> call) {
    CompletableFuture<Thread> caller = new CompletableFuture<>();
    CompletableFuture<Object> answer =
        CompletableFuture.supplyAsync(() -> {
          caller.complete(Thread.currentThread());
          return call.apply(client);
        });
    await()
        .until(() ->
            caller.join().getState() == Thread.State.TIMED_WAITING
                || caller.join().getState() == Thread.State.WAITING);
    client.close();
    assertClosed(answer::join);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("calls")
  void aCallThatComesTooLateIsRefused(String name, Function<OrdinalClient, Object> call) {
    client.close();
    assertClosed(() -> call.apply(client));
  }

  private static void assertClosed(Supplier<?> call) {
    assertThatThrownBy(call::get)
        .satisfies(thrown -> {
          Throwable failure = thrown;
          while (failure instanceof CompletionException && failure.getCause() != null) {
            failure = failure.getCause();
          }
          assertThat(failure)
              .isInstanceOfSatisfying(
                  OrdinalException.class,
                  closed -> assertThat(closed.kind()).isEqualTo(OrdinalException.Kind.CLOSED));
        });
  }

  @Test
  void commitsOfManyThreadsAllHaveAnOutcome() throws InterruptedException {
    OrdinalClient busy = Patient.connect(List.of(store.address()));
    CountDownLatch inFlight = new CountDownLatch(500);
    List<CompletableFuture<Outcome>> last = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      last.add(
          CompletableFuture.supplyAsync(
              () -> {
                Outcome outcome = busy.commit(put());
                while (outcome.isCommitted()) {
                  inFlight.countDown();
                  outcome = busy.commit(put());
                }
                return outcome;
              },
              task -> new Thread(task).start()));
    }
    inFlight.await();
    busy.close();
    assertThat(last)
        .allSatisfy(each ->
            assertThat(each.join())
                .isEqualTo(
                    new Outcome.NotAccepted(
                        Outcome.NotAccepted.Cause.CLOSED, "the client is closed")));
  }

  /** Some of them are found by the loop in its last moments. */
  @Test
  void commitsThatComeAfterTheEndAreRefused() {
    ClientSettings settings = OrdinalClient.builder(List.of(mute.address())).settings();
    ClientLoop loop = new ClientLoop();
    Replicas replicas = new Replicas(loop, settings, 0);
    Calls calls = new Calls(loop, replicas, settings.readTimeout());
    Committer committer = new Committer(loop, replicas, calls, settings);
    committer.end();
    List<CompletableFuture<Outcome>> late =
        IntStream.range(0, 20_000)
            .parallel()
            .mapToObj(i -> committer.submit(put().encoded(), false).future())
            .toList();
    assertThat(late)
        .allSatisfy(each ->
            assertThat(each.join())
                .isEqualTo(
                    new Outcome.NotAccepted(
                        Outcome.NotAccepted.Cause.CLOSED, "the client is closed")));
    loop.close();
  }

  @Test
  void anInterruptEndsItAtOnceAndWhatWasSentIsUnknown() {
    store.follow(Script.always(Script.silence()));
    OrdinalClient slow = Patient.connect(List.of(store.address()));
    CompletableFuture<Outcome> sent = slow.commitAsync(put());
    await().until(() -> !store.received().isEmpty());
    Thread.currentThread().interrupt();
    slow.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(sent.join()).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aClientThatIsClosedWhileItConnectsLogsNoPanic() {
    assertThat(panics(this::closeWhileConnecting)).isEmpty();
  }

  @Test
  void aClientThatIsClosedWhileItConnectsToAFormerMemberLogsNoPanic() {
    assertThat(panics(this::closeAfterForgetting)).isEmpty();
  }

  /** The name is looked up on a thread of gRPC, which may go on after the client was closed. */
  private List<String> panics(Runnable closing) {
    mute.close(); // a refused connection sets a timer
    Logger grpc = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");
    List<String> panics = new CopyOnWriteArrayList<>();
    grpc.setFilter(line -> {
      if (line.getMessage().contains(mute.address())) {
        panics.add(line.getMessage());
      }
      return true;
    });
    Runnable often = () -> IntStream.range(0, 50).forEach(time -> closing.run());
    try {
      IntStream.range(0, 8)
          .mapToObj(thread -> CompletableFuture.runAsync(often, task -> new Thread(task).start()))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      grpc.setFilter(null);
    }
    return panics;
  }

  private void closeWhileConnecting() {
    try (OrdinalClient brief = patient(mute.address())) {
      var _ = brief.snapshot().getAllAsync(List.of(KEY));
    }
  }

  private void closeAfterForgetting() {
    List<String> members = List.of(store.address());
    NettyTransport transport = new NettyTransport();
    ClientLoop loop = new ClientLoop(transport);
    Replicas replicas = new Replicas(loop, OrdinalClient.builder(members).settings(), 0);
    loop.run(() -> {
      replicas
          .channel(mute.address())
          .newCall(StoreGrpc.getStatusMethod(), CallOptions.DEFAULT)
          .start(new ClientCall.Listener<>() {}, new Metadata());
      replicas.learn(members);
      replicas.closeWithLoop();
    });
    transport.group().terminationFuture().awaitUninterruptibly();
  }

  @Test
  void aCallbackMayCloseItsClient() {
    OrdinalClient used = timeless(store.address());
    Mirror mirror = used.mirror(List.of());
    store
        .callback(
            used,
            () -> {
              used.close();
              return true;
            })
        .join();
    used.close();
    assertClosed(() -> mirror.awaitLoaded().join());
    assertClosed(() -> used.snapshot().order());
  }

  @Test
  void aListenerMayCloseItsClient() {
    OrdinalClient used = timeless(store.address());
    CompletableFuture<Void> closed = new CompletableFuture<>();
    used.subscribe(
        OrderId.NONE,
        List.of(),
        new Subscription.Handler() {
          @Override
          public void accept(JournalRecord record) {}

          @Override
          public void onEnd(OrdinalException cause) {
            used.close();
            closed.complete(null);
          }
        });
    await().until(() -> !store.subscriptions().isEmpty());
    store.publish(
        dev.ordinal.proto.store.v1.SubscribeReply.newBuilder()
            .setSnapshotRequired(dev.ordinal.proto.store.v1.SnapshotRequired.getDefaultInstance())
            .build());
    closed.join();
    assertClosed(() -> used.snapshot().order());
  }

  @Test
  void aCallbackThatNeverComesBackKeepsNobodyWaiting() {
    OrdinalClient kept = timeless(store.address());
    CompletableFuture<Void> never = new CompletableFuture<>();
    CompletableFuture<Void> callback = store.callback(kept, never::join);
    CompletableFuture<Outcome> unsent = kept.commitAsync(put());
    CompletableFuture<Mirror.View> view = kept.mirror(List.of()).awaitLoaded();
    assertThat(kept.commit(put())).isInstanceOf(Outcome.Unknown.class);
    kept.close();
    assertThat(unsent.join().isCommitted()).isFalse();
    assertClosed(view::join);
    assertThat(callback).isNotDone();
    never.complete(null);
  }

  @Test
  void aCallbackThatWantsTheClosersMonitorKeepsNoCloseWaiting() throws InterruptedException {
    Duration endless = Duration.ofDays(1);
    OrdinalClient used =
        OrdinalClient.builder(List.of(store.address()))
            .commitTimeout(endless)
            .readTimeout(endless)
            .build();
    Lease lease = used.lease(endless);
    Lock lock = used.lock(KEY, lease);
    CountDownLatch called = new CountDownLatch(1);
    synchronized (this) {
      CompletableFuture<Boolean> callback =
          store.callback(
              used,
              () -> {
                called.countDown();
                synchronized (this) {
                  return true;
                }
              });
      called.await();
      lock.close();
      lease.close();
      used.close();
      assertThat(callback).isNotDone();
    }
  }
}
