package dev.ordinal.chaos.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One run, after its end.
 *
 * @param operations of all clients, in any order
 * @param journal from the order ID after {@code begin} to the last
 * @param begin the order ID at which the history begins, without rows (I12)
 * @param roles by the number of the client; an ordinary client has none
 */
public record History(
    List<SeenOperation> operations,
    List<JournalEntry> journal,
    List<Heard> subscriptions,
    List<LeaseCall> leases,
    long begin,
    Map<Integer, ClientRole> roles,
    PlacerHistory placer) {
  public History {
    operations = List.copyOf(operations);
    journal = List.copyOf(journal);
    subscriptions = List.copyOf(subscriptions);
    leases = List.copyOf(leases);
    roles = Collections.unmodifiableMap(new TreeMap<>(roles));
  }

  /** The history of a new store with ordinary clients. */
  public History(
      List<SeenOperation> operations,
      List<JournalEntry> journal,
      List<Heard> subscriptions,
      List<LeaseCall> leases) {
    this(operations, journal, subscriptions, leases, 0, Collections.emptyMap(), PlacerHistory.NONE);
  }

  /** What clients wanted to change. */
  public List<SeenOperation.Commit> commits() {
    return only(SeenOperation.Commit.class);
  }

  public List<SeenOperation.Read> reads() {
    return only(SeenOperation.Read.class);
  }

  public boolean isBy(ClientRole role, SeenOperation operation) {
    return roles.get(operation.span().client()) == role;
  }

  /** Counts the transactions with this kind of outcome. */
  public long count(Class<? extends Told> outcome) {
    return commits().stream()
        .map(SeenOperation.Commit::outcome)
        .filter(outcome::isInstance)
        .count();
  }

  /** Counts the records that all subscribers have received. */
  public long recordsHeard() {
    return subscriptions.stream().mapToLong(heard -> heard.entries().size()).sum();
  }

  /** Counts the clients' transactions that the journal has, acknowledged or not. */
  long journaledCommits() {
    Set<String> ids = journal.stream().map(JournalEntry::id).collect(Collectors.toSet());
    return commits().stream().filter(commit -> ids.contains(commit.transaction().id())).count();
  }

  private <O extends SeenOperation> List<O> only(Class<O> kind) {
    return operations.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
