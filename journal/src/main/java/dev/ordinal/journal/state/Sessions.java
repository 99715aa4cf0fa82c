package dev.ordinal.journal.state;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The client sessions, which deduplicate retries. A sequence that has an outcome or was
 * acknowledged is never executed again (I17). This includes refusals: two copies of a request can
 * both be in the log, and a bound that refused the first might admit the second.
 *
 * <p>{@link Capacity} sets two limits. A session with too many outcomes drops its lowest sequence,
 * which then counts as acknowledged. If sessions are too many or too large, the least recently used
 * are evicted.
 */
final class Sessions {
  private final StateView stored;
  private final Capacity capacity;
  private final Holdings holdings;
  private final NavigableMap<Long, Session> byId = new TreeMap<>();
  private final Map<Long, Session> byNonce = new HashMap<>();
  private final NavigableSet<Session> byTouch =
      new TreeSet<>(Comparator.comparingLong(Session::touchedSlot).thenComparingLong(Session::id));

  private final Deadlines deadlines = new Deadlines();

  /** The last number that was given to a session. */
  private long openedCount;

  /** What all sessions count towards {@link #bytesMax}. */
  private long bytes;

  private long bytesMax = Long.MAX_VALUE;

  private long slot;
  private final Map<Recorded, Outcome> recordedInSlot = new HashMap<>();
  private final NavigableMap<Long, Session> touchedInSlot = new TreeMap<>();
  private List<SessionChange> changes = new ArrayList<>();

  private record Recorded(long session, long sequence) {}

  Sessions(StateView stored, Capacity capacity, Holdings holdings) {
    this.holdings = holdings;
    this.stored = stored;
    this.capacity = capacity;
    this.openedCount = stored.head().sessionsOpened();
    for (SessionImage image : stored.sessions()) {
      add(new Session(image.header(), image.recorded()));
    }
  }

  /** From now on the least recently used sessions are closed to stay within {@code max} bytes. */
  void boundBytes(long max) {
    bytesMax = max;
  }

  double countRatio() {
    return (double) byId.size() / capacity.sessionsMax();
  }

  long bytes() {
    return bytes;
  }

  long openedCount() {
    return openedCount;
  }

  void begin(long newSlot) {
    slot = newSlot;
    recordedInSlot.clear();
    touchedInSlot.clear();
    changes = new ArrayList<>();
  }

  /** What the slot changed. */
  List<SessionChange> end() {
    for (Session session : touchedInSlot.values()) {
      changes.add(new SessionChange.Saved(session.header()));
    }
    return changes;
  }

  Outcome open(Command.OpenSession command) {
    Session known = byNonce.get(command.nonce());
    if (known != null) {
      touch(known);
      return new Outcome.SessionOpened(known.id());
    }
    openedCount++;
    SessionHeader header =
        new SessionHeader(
            openedCount,
            command.nonce(),
            command.name(),
            command.ttlMillis(),
            0,
            slot,
            Deadlines.UNSETTLED);
    Session session = new Session(header, List.of());
    add(session);
    touchedInSlot.put(session.id(), session);
    if (byId.size() > capacity.sessionsMax()) {
      remove(byTouch.getFirst());
    }
    evictFor(session);
    return new Outcome.SessionOpened(session.id());
  }

  /** Closes other sessions while all take too much. A state far over the bound shrinks in steps. */
  private void evictFor(Session grown) {
    for (int left = Capacity.SESSIONS_ENDED_MAX; left > 0 && bytes > bytesMax; left--) {
      Session oldest = byTouch.getFirst() == grown ? byTouch.higher(grown) : byTouch.getFirst();
      if (oldest == null) {
        return;
      }
      remove(oldest);
    }
  }

  Outcome close(Command.CloseSession command) {
    Session session = byId.get(command.session());
    if (session == null) {
      return new Outcome.SessionUnknown(command.session());
    }
    remove(session);
    return new Outcome.SessionClosed();
  }

  /** Renews the open sessions among {@code ids}, and returns the other IDs. */
  List<Long> keepAlive(List<Long> ids) {
    List<Long> ended = new ArrayList<>();
    for (long id : ids) {
      Session session = byId.get(id);
      if (session == null) {
        ended.add(id);
      } else {
        touch(session);
      }
    }
    return ended;
  }

  /** Sets the deadlines of the sessions renewed since the last tick, from {@code clockMillis}. */
  void settle(long clockMillis) {
    for (long id : deadlines.takeUnsettled()) {
      Session session = required(id);
      session.settle(clockMillis);
      deadlines.add(id, session.deadlineMillis());
      touchedInSlot.put(id, session);
    }
  }

  /** Expires the due sessions in the order of their deadlines, up to the limit of one tick. */
  void expire(long clockMillis) {
    int left = Capacity.SESSIONS_ENDED_MAX;
    while (left > 0 && deadlines.first() <= clockMillis) {
      remove(required(deadlines.firstId()));
      left--;
    }
  }

  /** See {@link Deadlines#first}. */
  long firstDeadline() {
    return deadlines.first();
  }

  int unsettledCount() {
    return deadlines.unsettledCount();
  }

  /**
   * Renews the session of a transaction, and checks for a duplicate. Returns the outcome if the
   * transaction must not be executed. Otherwise returns null, and {@link #record} must follow.
   */
  @Nullable Outcome admit(Origin origin) {
    if (!origin.hasSession()) {
      return null;
    }
    Session session = byId.get(origin.session());
    if (session == null) {
      return new Outcome.SessionUnknown(origin.session());
    }
    touch(session);
    session.acknowledge(origin.acknowledgedThrough());
    forget(session, session.acknowledgedThrough());
    return answer(session, origin.sequence());
  }

  /** Whether the transaction before this one in its session was committed at {@code order}. */
  boolean follows(Origin origin, long order) {
    Session session = byId.get(origin.session());
    if (session == null || !session.recorded().contains(origin.sequence() - 1)) {
      return false;
    }
    Outcome previous = recordedOutcome(session.id(), origin.sequence() - 1);
    return (previous instanceof Outcome.Committed committed && committed.order() == order)
        || (previous instanceof Outcome.Evaluated(long at, boolean changed, _)
            && changed
            && at == order);
  }

  boolean isOpen(long session) {
    return byId.containsKey(session);
  }

  /** The outcome of a duplicate, or null. Unlike {@link #admit}, it changes nothing. */
  @Nullable Outcome answer(Origin origin) {
    Session session = byId.get(origin.session());
    return session == null ? null : answer(session, origin.sequence());
  }

  /** The outcome of a transaction; null if its session is open and it has not been applied. */
  @Nullable Outcome outcome(long id, long sequence) {
    Session session = byId.get(id);
    return session == null ? new Outcome.SessionUnknown(id) : answer(session, sequence);
  }

  private @Nullable Outcome answer(Session session, long sequence) {
    if (session.recorded().contains(sequence)) {
      return recordedOutcome(session.id(), sequence);
    }
    return sequence <= session.acknowledgedThrough()
        ? new Outcome.SequenceForgotten(sequence, session.acknowledgedThrough())
        : null;
  }

  private Outcome recordedOutcome(long session, long sequence) {
    Outcome outcome = recordedInSlot.get(new Recorded(session, sequence));
    if (outcome == null) {
      outcome = stored.recordedOutcome(session, sequence);
    }
    if (outcome == null) {
      throw new IllegalStateException(
          "the outcome of session %d, sequence %d is missing".formatted(session, sequence));
    }
    return outcome;
  }

  /** Keeps the outcome of a transaction that {@link #admit} let through. */
  void record(Origin origin, Outcome outcome) {
    Session session = byId.get(origin.session());
    if (session == null) {
      return;
    }
    if (!session.recorded().add(origin.sequence())) {
      throw new IllegalStateException("transaction executed twice:  " + origin);
    }
    count(session, 0, Session.SEQUENCE_BYTES);
    recordedInSlot.put(new Recorded(session.id(), origin.sequence()), outcome);
    changes.add(new SessionChange.Recorded(session.id(), origin.sequence(), outcome));
    if (session.recorded().size() > capacity.outcomesMax()) {
      session.acknowledge(session.recorded().first());
      forget(session, session.acknowledgedThrough());
    }
    evictFor(session);
  }

  private Session required(long id) {
    Session session = byId.get(id);
    if (session == null) {
      throw new IllegalStateException("session %d is not open".formatted(id));
    }
    return session;
  }

  private void add(Session session) {
    byId.put(session.id(), session);
    byNonce.put(session.nonce(), session);
    count(session, 1, session.bytes());
    byTouch.add(session);
    deadlines.add(session.id(), session.deadlineMillis());
  }

  private void touch(Session session) {
    touchedInSlot.put(session.id(), session);
    if (session.touchedSlot() != slot || session.deadlineMillis() != Deadlines.UNSETTLED) {
      byTouch.remove(session);
      deadlines.remove(session.id(), session.deadlineMillis());
      session.touch(slot);
      byTouch.add(session);
      deadlines.add(session.id(), session.deadlineMillis());
    }
  }

  private void forget(Session session, long through) {
    long before = session.bytes();
    session
        .recorded()
        .removeThrough(
            through, sequence -> changes.add(new SessionChange.Forgotten(session.id(), sequence)));
    count(session, 0, session.bytes() - before);
  }

  /** Counts a change of {@code session} for the store and for its owner. */
  private void count(Session session, int moreSessions, long moreBytes) {
    bytes += moreBytes;
    holdings.addSessions(session.owner(), moreSessions, moreBytes);
  }

  private void remove(Session session) {
    byId.remove(session.id());
    byNonce.remove(session.nonce());
    byTouch.remove(session);
    deadlines.remove(session.id(), session.deadlineMillis());
    touchedInSlot.remove(session.id());
    forget(session, Long.MAX_VALUE);
    count(session, -1, -session.bytes());
    changes.add(new SessionChange.Removed(session.id()));
  }
}
