package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Throwables;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.JournalRange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a callback does, nothing is lost in silence. */
@Tag("store")
class CallbacksIT {
  private static final Key KEY = Key.of("key");
  private static final Transaction PUT = Transaction.blind().put(KEY, Value.of("v")).build();
  private static final Duration LONG = Duration.ofHours(1);

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  @AutoClose private final OrdinalClient client = OrdinalClient.connect(STORE.addresses());
  @AutoClose private final ClientWarnings warnings = new ClientWarnings();
  private final Mirror mirror = client.mirror(List.of(KEY));
  private final OrderId start = mirror.awaitOrder(put()).join().order();
  private final List<OrderId> seen = new CopyOnWriteArrayList<>();

  static Stream<Throwable> failures() {
    return Stream.of(
        new IllegalStateException("on purpose"),
        new IOException("on purpose"),
        new InterruptedException("on purpose"),
        new AssertionError("on purpose"),
        new NoClassDefFoundError("on purpose"));
  }

  /** Throws a checked exception without declaring it, as Kotlin and Scala do. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void raise(Throwable failure) throws T {
    throw (T) failure;
  }

  private static Runnable once(Throwable failure) {
    AtomicBoolean thrown = new AtomicBoolean();
    return () -> {
      if (!thrown.getAndSet(true)) {
        raise(failure);
      }
    };
  }

  private OrderId put() {
    return client.commit(PUT).orThrow().order();
  }

  /** They are in flight together, so that one message has several. */
  private List<OrderId> putMany() {
    var outcomes = Stream.generate(() -> client.commitAsync(PUT)).limit(5).toList();
    return outcomes.stream().map(each -> each.join().orThrow().order()).sorted().toList();
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailingListenerCostsOthersNoEvent(Throwable failure) {
    mirror.listen(_ -> raise(failure));
    assertThatAListenerGetsAllEvents();
    assertThat(warnings.lines("listener failed")).hasSize(6);
  }

  @Test
  void anInterruptOfOneListenerDoesNotReachTheNext() {
    mirror.listen(_ -> Thread.currentThread().interrupt());
    assertThatAListenerGetsAllEvents();
  }

  @Test
  void anInterruptOfAHandlerDoesNotReachTheNextRecord() {
    List<OrderId> written = putMany();
    List<Boolean> interrupted = new CopyOnWriteArrayList<>();
    client.subscribe(
        start,
        List.of(KEY),
        _ -> {
          interrupted.add(Thread.currentThread().isInterrupted());
          Thread.currentThread().interrupt();
        });
    await().until(() -> interrupted.size() == written.size());
    assertThat(interrupted).containsOnly(false);
  }

  private void assertThatAListenerGetsAllEvents() {
    mirror.awaitCurrent().join();
    mirror.listen(event -> seen.add(client.snapshot(Consistency.at(event.view().order())).order()));
    mirror.awaitCurrent().join();
    List<OrderId> written = putMany();
    mirror.awaitCurrent().join();
    assertThat(seen.subList(1, seen.size())).isEqualTo(written);
  }

  @ParameterizedTest(name = "the whole mirror: {0}")
  @ValueSource(booleans = {false, true})
  void aListenerThatAnotherHasClosedIsNotCalled(boolean whole) {
    CompletableFuture<Runnable> closing = new CompletableFuture<>();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    mirror.listen(event -> {
      if (event instanceof MirrorEvent.Changed) {
        closing.join().run();
        thread.complete(Thread.currentThread());
      }
    });
    Mirror.Registration second = mirror.listen(event -> seen.add(event.view().order()));
    closing.complete(whole ? mirror::close : second::close);
    mirror.awaitCurrent().join();
    mirror.awaitOrder(put()).exceptionally(_ -> mirror.view()).join();
    mirror.close();
    await().until(() -> !thread.join().isAlive());
    assertThat(seen).containsExactly(start);
  }

  @ParameterizedTest(name = "the whole mirror: {0}")
  @ValueSource(booleans = {false, true})
  void aListenerThatIsClosedAtOnceGetsOnlyItsFirstEvent(boolean whole) {
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    mirror.listen(_ -> closed.join());
    Mirror.Registration registration = mirror.listen(event -> seen.add(event.view().order()));
    Runnable closing = whole ? mirror::close : registration::close;
    closing.run();
    closed.complete(true);
    mirror.awaitOrder(put()).exceptionally(_ -> mirror.view()).join();
    await().untilAsserted(() -> assertThat(seen).containsExactly(start));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void anInvalidMirrorTellsItsWaitersAndEveryListener(Throwable failure) {
    Mirror invalid = client.mirror(IntStream.range(0, 257).mapToObj(i -> Key.of(i + "/")).toList());
    CompletableFuture<OrdinalException> told = new CompletableFuture<>();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    invalid.listenForRefusals(_ -> thread.complete(Thread.currentThread()));
    invalid.listenForRefusals(_ -> raise(failure));
    invalid.listenForRefusals(told::complete);
    assertThat(told.join().kind()).isEqualTo(OrdinalException.Kind.INVALID);
    assertThatThrownBy(invalid.awaitLoaded()::join).hasMessageContaining("256");
    // A late warning of this mirror would count in the next test.
    invalid.close();
    await().until(() -> !thread.join().isAlive());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailingHandlerGetsItsRecordAgain(Throwable failure) {
    List<OrderId> written = putMany();
    Runnable fault = once(failure);
    client.subscribe(
        start,
        List.of(KEY),
        record -> {
          fault.run();
          seen.add(record.order());
        });
    await().until(() -> seen.contains(written.getLast()));
    assertThat(seen).isEqualTo(written);
    warnings.awaitLine("handler failed");
  }

  @Test
  void aHandlerThatOutlastsItsClientHasNotFailed() {
    CompletableFuture<Thread> handling = new CompletableFuture<>();
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    List<Thread> loopsOfOthers = eventLoops();
    OrdinalClient closing = OrdinalClient.connect(STORE.addresses());
    put();
    closing.subscribe(
        start,
        List.of(KEY),
        _ -> {
          handling.complete(Thread.currentThread());
          closed.join();
        });
    Thread thread = handling.join();
    closing.close();
    await().until(() -> loopsOfOthers.containsAll(eventLoops()));
    closed.complete(true);
    await().until(() -> !thread.isAlive());
    assertThat(warnings.lines("handler failed")).isEmpty();
  }

  private static List<Thread> eventLoops() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("ordinal-client-"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailureInOnEndIsLogged(Throwable failure) {
    subscribeToAnotherHistory(
        new Subscription.Handler() {
          @Override
          public void accept(JournalRecord record) {}

          @Override
          public void onEnd(OrdinalException cause) {
            raise(failure);
          }
        });
    warnings.awaitLine("onEnd of a subscription's handler failed");
  }

  @Test
  void theEndOfASubscriptionWithoutOnEndIsLogged() {
    subscribeToAnotherHistory(_ -> {});
    warnings.awaitLine("a subscription has ended");
  }

  private void subscribeToAnotherHistory(Subscription.Handler handler) {
    client.subscribe(new HistoryId(mirror.view().history().value() + 1), start, List.of(), handler);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aRangeEndsWithTheFailureOfItsReader(Throwable failure) {
    assertThatThrownBy(() -> readEndlessRange(once(failure)))
        .satisfies(thrown -> assertThat(Throwables.getRootCause(thrown)).isSameAs(failure));
  }

  @Test
  void aRangeEndsWithAnInterruptAndWithItsClient() {
    Thread caller = Thread.currentThread();
    assertThatThrownBy(() -> readEndlessRange(caller::interrupt))
        .hasMessageContaining("interrupted");
    assertThat(Thread.interrupted()).isTrue();
    assertThatThrownBy(() -> readEndlessRange(client::close)).hasMessage("the client is closed");
  }

  private void readEndlessRange(Runnable reader) {
    long last = put().value();
    client
        .admin()
        .read(
            new JournalRange(OrderId.of(last - 1), OrderId.of(last + 1), List.of()),
            LONG,
            _ -> reader.run());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailingBodyCommitsNothing(Throwable failure) {
    Function<TransactionView, Boolean> body =
        view -> {
          view.delete(KEY);
          raise(failure);
          return true;
        };
    assertThatThrownBy(() -> client.transact(body)).isSameAs(failure);
    assertThatThrownBy(() -> client.transact(mirror, body)).isSameAs(failure);
    assertThatThrownBy(client.transactAsync(body)::join).cause().isSameAs(failure);
    assertThat(client.snapshot().get(KEY)).isPresent();
  }

  @Test
  void aFailureOnAViewThatMayBeStaleDoesNotCount() {
    for (Runnable fault : List.of(once(new IOException()), once(new AssertionError()))) {
      Transacted<Boolean> done =
          client.transact(
              mirror,
              _ -> {
                fault.run();
                return true;
              });
      assertThat(done.attempts()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailingDependentActionFailsOnlyItsFuture(Throwable failure) {
    Lease lease = client.lease(LONG);
    Lock lock = client.lockAsync(Key.of("lock"), lease).join();
    List<CompletableFuture<?>> futures =
        List.of(
            client.commitAsync(PUT),
            client.snapshot().getAsync(KEY),
            mirror.awaitCurrent(),
            lease.lost(),
            lock.lost());
    var actions = futures.stream().map(each -> each.thenRun(() -> raise(failure))).toList();
    lease.close();
    actions.forEach(each -> assertThatThrownBy(each::join).cause().isSameAs(failure));
    assertThatAListenerGetsAllEvents();
  }

  @Test
  void aCancelledFutureAffectsNoOther() {
    Snapshot snapshot = client.snapshot();
    Lease lease = client.lease(LONG);
    Stream.of(snapshot.getAsync(KEY), mirror.awaitCurrent(), mirror.awaitLoaded(), lease.lost())
        .forEach(each -> each.cancel(true));
    assertThat(snapshot.get(KEY)).isPresent();
    assertThat(lease.isHeld()).isTrue();
    assertThatAListenerGetsAllEvents();
  }

  @Test
  void aCallbackMayCloseAnEmbeddedStore() {
    EmbeddedStore store = EmbeddedStore.start();
    store.client().leaseFor(Duration.ofMillis(300)).lost().thenRun(store::close).join();
    assertThat(store.folder()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAbandonedTransactionBeginsNoFurtherAttempt(boolean cancels) {
    List<Runnable> tasks = new CopyOnWriteArrayList<>();
    CompletableFuture<CompletableFuture<?>> call = new CompletableFuture<>();
    Function<TransactionView, Boolean> body =
        view -> {
          view.delete(view.get(KEY).orElseThrow().key());
          seen.add(put());
          return cancels
              ? call.join().cancel(true)
              : call.join().completeExceptionally(new TimeoutException());
        };
    call.complete(client.transactAsync(body, tasks::add));
    tasks.forEach(Runnable::run);
    assertThat(seen).hasSize(1);
    assertThat(client.snapshot().get(KEY)).isPresent();
  }
}
