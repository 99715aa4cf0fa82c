package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.PlacerHistory;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Told;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What clients did and were told, written down by all their threads. */
final class Recorder {
  private final Queue<SeenOperation> operations = new ConcurrentLinkedQueue<>();
  private final Queue<LeaseCall> leases = new ConcurrentLinkedQueue<>();
  private final Queue<PlacerCall> calls = new ConcurrentLinkedQueue<>();
  private final Queue<PlacerHistory.Due> dues = new ConcurrentLinkedQueue<>();
  private final Map<Integer, ClientRole> roles = new ConcurrentHashMap<>();
  private final LongAdder acknowledged = new LongAdder();
  private final AtomicLong lastAcknowledged = new AtomicLong();

  void assign(int client, ClientRole role) {
    roles.put(client, role);
  }

  void did(SeenOperation operation) {
    operations.add(operation);
    if (operation instanceof SeenOperation.Commit(_, _, _, Told.Committed(long order, _, _))) {
      lastAcknowledged.accumulateAndGet(order, Math::max);
      acknowledged.increment();
    }
  }

  void said(LeaseCall call) {
    leases.add(call);
  }

  void called(PlacerCall call) {
    calls.add(call);
  }

  void promised(PlacerHistory.Due due) {
    dues.add(due);
  }

  /** How many commits took effect, as their clients know. */
  long acknowledged() {
    return acknowledged.sum();
  }

  /** The highest order ID of those; 0: there are none. */
  long lastAcknowledged() {
    return lastAcknowledged.get();
  }

  History history(List<JournalEntry> journal, List<Heard> subscriptions) {
    return new History(
        List.copyOf(operations),
        journal,
        subscriptions,
        List.copyOf(leases),
        0,
        roles,
        new PlacerHistory(List.copyOf(calls), List.copyOf(dues)));
  }
}
