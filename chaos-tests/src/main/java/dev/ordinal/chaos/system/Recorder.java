package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.PlacerHistory;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Trace;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes down what clients did and were told, and what replicas applied, while a run goes on. */
final class Recorder {
  private final Trace trace;
  private final long begin;
  private final List<SeenOperation> operations = new ArrayList<>();
  private final List<JournalEntry> journal = new ArrayList<>();
  private final List<Heard> subscriptions = new ArrayList<>();
  private final List<LeaseCall> leases = new ArrayList<>();
  private final List<PlacerCall> calls = new ArrayList<>();
  private final List<PlacerHistory.Due> dues = new ArrayList<>();
  private final Set<RareEvent> sights = EnumSet.noneOf(RareEvent.class);
  private final Map<Integer, ClientRole> roles = new HashMap<>();
  private final PoolSights pools = new PoolSights();

  Recorder(Trace trace, long begin) {
    this.begin = begin;
    this.trace = trace;
  }

  void assign(int client, ClientRole role) {
    roles.put(client, role);
  }

  void did(long now, SeenOperation operation) {
    operations.add(operation);
    trace.surroundings(now, 0, operation.toString());
  }

  void heard(long now, Heard subscription) {
    subscriptions.add(subscription);
    trace.surroundings(now, 0, subscription.toString());
  }

  void said(long now, LeaseCall call) {
    leases.add(call);
    trace.surroundings(now, 0, call.toString());
  }

  void called(long now, PlacerCall call) {
    calls.add(call);
    trace.surroundings(now, 0, call.toString());
  }

  void promised(PlacerHistory.Due due) {
    dues.add(due);
  }

  void saw(RareEvent sight) {
    sights.add(sight);
  }

  Set<RareEvent> sights() {
    return sights;
  }

  /** Some replica has applied {@code records}: the first who does says what others must have. */
  void applied(List<JournalRecord> records) {
    for (JournalRecord record : records) {
      JournalEntry entry = Terms.entry(record);
      if (entry.order() == lastOrder() + 1) {
        journal.add(entry);
        sights.addAll(pools.in(record, entry.id().equals(JournalEntry.ENDED)));
        if (entry.id().equals(JournalEntry.ENDED)) {
          saw(RareEvent.ENDED);
          if (entry.effects().stream()
              .anyMatch(effect -> effect.content() instanceof SeenContent.Counter)) {
            saw(RareEvent.TAKEN_BACK);
          }
        }
      } else if (!entry.equals(journal.get(Math.toIntExact(entry.order() - begin - 1)))) {
        throw new Violation(
            "all replicas have one journal",
            "%s, and %s".formatted(entry, journal.get(Math.toIntExact(entry.order() - begin - 1))));
      }
    }
  }

  /** The last order ID that any replica has. */
  long lastOrder() {
    return begin + journal.size();
  }

  History history() {
    return new History(
        operations, journal, subscriptions, leases, begin, roles, new PlacerHistory(calls, dues));
  }
}
