package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lock speaks for its own acquisition, and for no other of the same key. */
class LockTest {
  private static final Key KEY = Key.of("printer");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore store = new ScriptedStore(journal);
  private final SkippingTransport time = new SkippingTransport();
  private final OrdinalClient client =
      Patient.builder(List.of(store.address())).commitTimeout(TIMEOUT).build(time);
  private final Lease lease = client.lease(Duration.ofMinutes(5));

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  /** Both ways to own a key, again and again with the same words under the same lease. */
  enum Way {
    LOCK {
      @Override
      Lock take(OrdinalClient client, Lease lease) throws InterruptedException {
        return client.lock(KEY, lease);
      }
    },
    CAMPAIGN {
      @Override
      Lock take(OrdinalClient client, Lease lease) throws InterruptedException {
        return client.campaign(KEY, Value.of("host-7"), lease);
      }
    },
    LOCK_ASYNC {
      @Override
      Lock take(OrdinalClient client, Lease lease) throws InterruptedException {
        return taken(client.lockAsync(KEY, lease));
      }
    },
    CAMPAIGN_ASYNC {
      @Override
      Lock take(OrdinalClient client, Lease lease) throws InterruptedException {
        return taken(client.campaignAsync(KEY, Value.of("host-7"), lease));
      }
    };

    /** Who is interrupted gives up. */
    private static Lock taken(CompletableFuture<Lock> taking) throws InterruptedException {
      try {
        return taking.get();
      } catch (InterruptedException e) {
        taking.cancel(false);
        throw e;
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      }
    }

    abstract Lock take(OrdinalClient client, Lease lease) throws InterruptedException;
  }

  private static Transaction write(Lock lock) {
    return lock.guards(Transaction.blind()).put(Key.of("guarded"), Value.of("1")).build();
  }

  @ParameterizedTest
  @EnumSource
  void closedTwiceItLeavesTheNextOwnerAlone(Way way) throws InterruptedException {
    Lock first = way.take(client, lease);
    first.close();
    assertThat(first.isHeld()).isFalse();
    Lock second = way.take(client, lease);
    first.close();
    assertThat(second.isHeld()).isTrue();
    assertThat(client.commit(write(second)).isCommitted()).isTrue();
    assertThat(journal.value("printer")).contains(second.value().text());
  }

  @ParameterizedTest
  @EnumSource
  void itsGuardsHoldUntilItIsReleasedAndNeverAgain(Way way) throws InterruptedException {
    Lock first = way.take(client, lease);
    Transaction prepared = write(first);
    assertThat(client.commit(prepared).isCommitted()).isTrue();
    first.close();
    assertThat(client.commit(prepared)).isInstanceOf(Outcome.Refused.class);
    Lock second = way.take(client, lease);
    assertThat(client.commit(prepared)).isInstanceOf(Outcome.Refused.class);
    assertThat(client.commit(write(second)).isCommitted()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void whatIsReleasedLeavesNothingBehind(Way way) throws InterruptedException {
    way.take(client, lease).close();
    assertThat(client.snapshot().scan(KeyRange.all())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptWhileItIsTakenLeavesNothingBehind(Way way) {
    Thread waiter = Thread.currentThread();
    Script.Step commitAndInterrupt =
        (journal, transaction, answers) -> {
          boolean _ = Script.commitAndDrop().act(journal, transaction, answers);
          waiter.interrupt();
          return false;
        };
    // A retry gets no answer yet. It could win the lock before the waiter sees the interrupt.
    AtomicBoolean isFirst = new AtomicBoolean(true);
    store.follow(
        (replica, transaction) -> isFirst.getAndSet(false) ? commitAndInterrupt : Script.drop());
    assertThatThrownBy(() -> way.take(client, lease)).isInstanceOf(InterruptedException.class);
    store.follow(Script.answerAll());
    assertThat(journal.puts()).contains("printer");
    await().until(() -> journal.value("printer").isEmpty());
  }

  @Test
  void aTimeoutEndsTheWaitingForWhatSomebodyElseOwns() throws InterruptedException {
    Lock owner = client.lock(KEY, lease, Duration.ZERO);
    assertThatThrownBy(() -> client.lock(KEY, lease, Duration.ofMillis(50)))
        .isInstanceOfSatisfying(
            OrdinalException.class,
            late -> assertThat(late.kind()).isEqualTo(OrdinalException.Kind.TIMED_OUT));
    owner.close();
    assertThat(client.lock(KEY, lease, Duration.ofSeconds(30)).isHeld()).isTrue();
  }

  @Test
  void whoMayNotSubscribeAsksForALockOnceASecond() throws InterruptedException {
    Lock owner = client.lock(KEY, lease);
    store.denySubscriptions();
    int before = store.received().size();
    assertThatThrownBy(() -> client.lock(KEY, lease, Duration.ofMillis(1_500)))
        .isInstanceOf(OrdinalException.class);
    assertThat(store.received()).hasSizeLessThanOrEqualTo(before + 3);
    assertThat(owner.isHeld()).isTrue();
  }

  @Test
  void whoStopsWaitingGivesUp() throws InterruptedException {
    Lock owner = client.lock(KEY, lease);
    CompletableFuture<Lock> late =
        client.lockAsync(KEY, lease).orTimeout(50, TimeUnit.MILLISECONDS);
    assertThat(late).failsWithin(Duration.ofSeconds(30));
    owner.close();
    assertThat(client.lockAsync(KEY, lease).join().isHeld()).isTrue();
  }

  @Test
  void theSameWithoutWaiting() {
    Key total = Key.of("total");
    CompletableFuture<Optional<Row>> read =
        client
            .transactAsync(view -> {
              view.put(total, Value.of("1"));
              return total;
            })
            .thenCompose(done -> client.snapshot().getAsync(done.orThrow()));
    assertThat(read.join().orElseThrow().value().text()).isEqualTo("1");
    assertThat(client.transactAsync(view -> view.get(Key.of(new byte[0]))))
        .failsWithin(Duration.ofSeconds(30));
  }

  @Test
  void anInterruptWhileSomebodyElseHasItIsThrown() throws Exception {
    Lock owner = client.lock(KEY, lease);
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    CompletableFuture<Void> waiting =
        CompletableFuture.runAsync(() -> {
          thread.complete(Thread.currentThread());
          assertThatThrownBy(() -> client.lock(KEY, lease))
              .isInstanceOf(InterruptedException.class);
        });
    await().until(() -> !store.subscriptions().isEmpty());
    thread.join().interrupt();
    waiting.join();
    assertThat(client.commit(write(owner)).isCommitted()).isTrue();
  }

  @Test
  void whatMayHaveBeenTakenInSilenceIsGivenBack() {
    store.follow(Script.first(time.lasting(TIMEOUT, Script.commitInSilence())));
    assertThatThrownBy(() -> client.lock(KEY, lease))
        .isInstanceOfSatisfying(
            OrdinalException.class,
            failure -> assertThat(failure.kind()).isEqualTo(OrdinalException.Kind.UNAVAILABLE));
    await().until(() -> journal.value("printer").isEmpty());
    assertThat(journal.puts()).containsExactly("printer");
  }

  @Test
  void itIsReleasedEvenIfTheStoreIsSilentAtFirst() throws InterruptedException {
    Lock lock = client.lock(KEY, lease);
    store.follow(Script.first(time.lasting(TIMEOUT, Script.silence())));
    lock.close();
    await().until(() -> journal.value("printer").isEmpty());
  }

  @Test
  void whoWaitsWithALeaseThatEndsIsTold() throws InterruptedException {
    Lock owner = client.lock(KEY, lease);
    Lease other = client.lease(Duration.ofMinutes(5));
    CompletableFuture<Void> waiting =
        CompletableFuture.runAsync(() ->
            assertThatThrownBy(() -> client.lock(KEY, other))
                .isInstanceOfSatisfying(
                    OrdinalException.class,
                    failure ->
                        assertThat(failure.kind()).isEqualTo(OrdinalException.Kind.LEASE_ENDED)));
    await().until(() -> !store.subscriptions().isEmpty());
    other.close();
    waiting.join();
    assertThat(client.commit(write(owner)).isCommitted()).isTrue();
  }

  @Test
  void closingTheClientEndsTheWaitingForALock() throws InterruptedException {
    assertThat(client.lock(KEY, lease).isHeld()).isTrue();
    CompletableFuture<Lock> waiting = client.lockAsync(KEY, lease);
    client.close();
    assertThat(waiting)
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .isInstanceOfSatisfying(
            OrdinalException.class,
            closed -> assertThat(closed.kind()).isEqualTo(OrdinalException.Kind.CLOSED));
  }

  @Test
  void aClosedClientHasNoLocks() {
    client.close();
    assertThatThrownBy(() -> client.lock(KEY, lease))
        .isInstanceOfSatisfying(
            OrdinalException.class,
            failure -> assertThat(failure.kind()).isEqualTo(OrdinalException.Kind.CLOSED));
  }
}
