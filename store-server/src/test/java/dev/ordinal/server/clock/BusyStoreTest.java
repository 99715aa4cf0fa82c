package dev.ordinal.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.validation.Horizon;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How long leases last in a leader that applies one slot after the other, in virtual time. */
final class BusyStoreTest {
  private static final long LEASE = 1;

  /** Kept alive in every slot. */
  private static final long KEPT = 2;

  private static final long TTL_MILLIS = 15_000;
  private static final long SLOT_MILLIS = 70;
  private static final long NEVER_MILLIS = 60_000;

  private final Journal journal = Journal.openWithoutThreads(slow(emptyStore()));
  private final Stopwatch stopwatch = new Stopwatch(Pace.DEFAULT, 0);
  private final List<Command> queue = new ArrayList<>();
  private long now;
  private long nextLook = Pace.DEFAULT.poll().toMillis();

  /** One tick of this many finds capacity in the queue. */
  private int ticksForOne = 1;

  private int ticks;

  @Test
  void aLeaseLastsItsTimeHoweverBusyTheStoreIs() {
    assertThat(lastingMillis()).isBetween(TTL_MILLIS, TTL_MILLIS + 1_500);
    assertThat(journal.lease(KEPT)).isNotNull();
  }

  @Test
  void aLeaseLastsItsTimeIfTheQueueIsMostlyFull() {
    ticksForOne = 5;
    assertThat(lastingMillis()).isBetween(TTL_MILLIS, TTL_MILLIS + 3_000);
  }

  /** Of a lease that nobody renews, from when it was granted. */
  private long lastingMillis() {
    queue.add(new Command.Barrier());
    queue.add(new Command.GrantLease(KEPT, TTL_MILLIS));
    while (now < 10_000) {
      applySlot();
    }
    queue.add(new Command.GrantLease(LEASE, TTL_MILLIS));
    applySlot();
    long granted = now;
    while (journal.lease(LEASE) != null && now < granted + NEVER_MILLIS) {
      applySlot();
    }
    return now - granted;
  }

  private void applySlot() {
    queue.add(new Command.KeepAlive(List.of(KEPT), List.of()));
    List<Command> commands = List.copyOf(queue);
    queue.clear();
    long slot = journal.head().slot().slot() + 1;
    List<Outcome> outcomes = journal.apply(slot, Digest.START, commands, 0);
    for (int i = 0; i < commands.size(); i++) {
      if (commands.get(i) instanceof Command.Tick
          && outcomes.get(i) instanceof Outcome.ClockMarked(long mark, _)) {
        stopwatch.counted(mark, journal.head().order().order());
      }
    }
  }

  /** Everything that takes time: each slot, while the journal is busy with it. */
  private void pass() {
    for (long end = now + SLOT_MILLIS; now < end; now++) {
      if (now >= nextLook) {
        nextLook += Pace.DEFAULT.poll().toMillis();
        CompletableFuture.runAsync(this::poll).join();
      }
    }
  }

  private void poll() {
    long nanos = Duration.ofMillis(now).toNanos();
    Command.Tick tick = stopwatch.poll(nanos, true, ClockState.of(journal));
    if (tick == null) {
      return;
    }
    if (++ticks % ticksForOne == 0) {
      queue.add(tick);
    } else {
      stopwatch.refused(new RequestAnswer.Overloaded(1));
    }
  }

  private static RowStateStore emptyStore() {
    return RowStateStore.inMemory(Head.initial(1, Horizon.Limits.SMALL));
  }

  /** {@code store}, whose writes take their time. */
  private StateStore slow(StateStore store) {
    return (StateStore)
        Proxy.newProxyInstance(
            StateStore.class.getClassLoader(),
            new Class<?>[] {StateStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("write")) {
                pass();
              }
              return method.invoke(store, arguments);
            });
  }
}
