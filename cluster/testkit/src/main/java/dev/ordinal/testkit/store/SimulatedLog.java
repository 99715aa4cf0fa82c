package dev.ordinal.testkit.store;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.internal.wire.RecordDecoder;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.server.clock.Pace;
import dev.ordinal.testkit.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stands in for consensus: it gives each command the next slot of a real journal in memory. It also
 * does what a leader does by itself: it ticks the clock, and moves the floor.
 */
final class SimulatedLog {

  static final long HISTORY = 1;

  private static final RetentionPolicy RETENTION = new RetentionPolicy(0, 64L << 20, 0);
  private static final long RENEWED_WITHIN_NANOS = Reservation.LIFETIME.toNanos() * 3 / 4;
  private static final KeyRange RESERVATIONS = Keys.RESERVATIONS.under();
  private static final KeyRange STAMPS = Keys.RESERVED.under();
  private static final int SLOTS_A_COLLECTION = 4096;

  /** Rows that only describe programs. They are rewritten by timers, and cause no work. */
  private static final List<Key> DESCRIPTIONS =
      Stream.of("schedulers/", "waiting/").map(kind -> Key.of(Keys.ROOT.text() + kind)).toList();

  private final EventLoop loop;
  private final RowStateStore state =
      RowStateStore.inMemory(Head.initial(HISTORY, Horizon.Limits.SMALL));
  private final Journal journal = Journal.openWithoutThreads(state);
  private final Subscription records = journal.feed().resume(0, Selection.EVERYTHING, () -> {});
  private final List<Consumer<JournalRecord>> listeners = new ArrayList<>();
  private final Supplier<List<Long>> keptAlive;

  /** For each reservation and stamp, the nanoseconds of its owner's last write. */
  private final Map<Key, Long> reservations = new TreeMap<>();

  /** Whether this log renews them in place of their owners, which is no work. */
  private boolean isRenewing;

  private long tickedMillis;
  private int elections;
  private long lastWorkOrder;

  /** {@code keptAlive} gives the leases that must outlast skipped time. */
  SimulatedLog(EventLoop loop, Supplier<List<Long>> keptAlive) {
    this.keptAlive = keptAlive;
    this.tickedMillis = loop.now().toEpochMilli();
    this.loop = loop;
    boolean _ = state.loadIndex();
    apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
    apply(new Command.Retain(new RetentionChange.SetPolicy(RETENTION)));
    tickLater();
  }

  Journal journal() {
    return journal;
  }

  long lastOrder() {
    return journal.head().order().order();
  }

  /** The last order ID that changed more than descriptions. */
  long lastWorkOrder() {
    return lastWorkOrder;
  }

  void onCommit(Consumer<JournalRecord> listener) {
    listeners.add(listener);
  }

  boolean hasLeader() {
    return elections == 0;
  }

  void loseLeader(Duration duration) {
    loop.fault(
        duration,
        () -> {
          if (--elections == 0) {
            apply(new Command.Barrier());
            tickedMillis = loop.now().toEpochMilli();
            tick(0, Pace.DEFAULT.grace());
          }
        });
    elections++;
  }

  Outcome apply(Command command) {
    long slot = journal.head().slot().slot() + 1;
    Command stamped = new Command.Stamped(command, new Stamp(loop.now().toEpochMilli(), ""), 0);
    Outcome outcome = journal.apply(slot, Digest.START, List.of(stamped), 0).getFirst();
    while (records.next() instanceof FeedEvent.Records(var batch)) {
      batch.forEach(each -> publish(RecordCodec.toMessage(each)));
    }
    if (slot % SLOTS_A_COLLECTION == 0) {
      loop.world().execute(this::collect);
    }
    return outcome;
  }

  private void publish(dev.ordinal.proto.store.v1.Record message) {
    JournalRecord committed = RecordDecoder.decode(message);
    if (!isRenewing) {
      noteWork(message, committed);
    }
    listeners.forEach(listener -> listener.accept(committed));
  }

  private void noteWork(dev.ordinal.proto.store.v1.Record message, JournalRecord committed) {
    for (Effect effect : message.getEffectsList()) {
      Key key = Key.of(effect.getKey().toByteArray());
      if (effect.getLease() == 0) {
        reservations.remove(key);
      } else if (RESERVATIONS.contains(key) || STAMPS.contains(key)) {
        reservations.put(key, loop.world().nanoTime());
      }
    }
    if (committed.changes().stream()
        .anyMatch(change -> DESCRIPTIONS.stream().noneMatch(change.key()::startsWith))) {
      lastWorkOrder = committed.order().value();
      loop.markActive();
    }
  }

  private void tickLater() {
    Duration period = Pace.DEFAULT.idle();
    loop.world()
        .schedule(
            period,
            () -> {
              tickLater();
              tick();
            });
  }

  /** Brings the journal's clock up to the wall clock, which ends what has expired. */
  void tick() {
    if (!hasLeader()) {
      return;
    }
    long now = loop.now().toEpochMilli();
    boolean hasSkipped = now - tickedMillis > Pace.DEFAULT.idle().toMillis();
    // An owner that has renewed its reservation so far would have done so in the skipped time.
    reservations.values().removeIf(last -> loop.world().nanoTime() - last > RENEWED_WITHIN_NANOS);
    if (hasSkipped && !reservations.isEmpty()) {
      renewReservations(now - tickedMillis + Reservation.LIFETIME.toMillis());
    }
    do {
      if (hasSkipped) {
        apply(new Command.KeepAlive(keptAlive.get(), List.of()));
      }
      boolean isCapped = journal.head().clock().hasNewDeadline();
      long elapsedMax = isCapped ? Clock.LAG_MILLIS_MAX : Command.Tick.ELAPSED_MILLIS_MAX;
      long elapsed = Math.min(now - tickedMillis, elapsedMax);
      tickedMillis += elapsed;
      tick(elapsed, Duration.ZERO);
    } while (tickedMillis < now);
  }

  private void renewReservations(long millis) {
    long ttl = Math.min(millis, Limits.TTL_MILLIS_MAX);
    List<Operation> extensions = new ArrayList<>();
    for (Key key : reservations.keySet()) {
      var row = dev.ordinal.journal.transaction.Key.wrap(key.toBytes());
      extensions.add(new Operation.Extend(row, ttl, true));
    }
    long order = lastOrder();
    isRenewing = true;
    Outcome outcome = apply(new Command.Submit(Transaction.blind(extensions), order, 0));
    isRenewing = false;
    if (!(outcome instanceof Outcome.Committed)) {
      throw new IllegalStateException("reservations were not renewed: " + outcome);
    }
  }

  private void tick(long elapsedMillis, Duration grace) {
    apply(new Command.Tick(journal.head().clock().mark(), elapsedMillis, grace.toMillis()));
  }

  private void collect() {
    journal
        .wantedFloor()
        .ifPresent(floor -> apply(new Command.Retain(new RetentionChange.MoveFloor(floor))));
    state.save();
    Head head = journal.head();
    boolean _ =
        state.collect(
            head.retention().dispensable(head.horizon().order(), journal.feed().lowestPin(), 0));
  }
}
