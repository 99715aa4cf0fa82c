package dev.ordinal.chaos.history;

import java.util.List;

/**
 * One run, after its end.
 *
 * @param operations of all clients, in any order
 * @param journal from the order ID after {@code begin} to the last
 * @param begin the order ID at which the history begins, without rows (I12)
 */
public record History(
    List<SeenOperation> operations,
    List<JournalEntry> journal,
    List<Heard> subscriptions,
    List<LeaseCall> leases,
    long begin) {
  public History {
    operations = List.copyOf(operations);
    journal = List.copyOf(journal);
    subscriptions = List.copyOf(subscriptions);
    leases = List.copyOf(leases);
  }

  /** The history of a new store. */
  public History(
      List<SeenOperation> operations,
      List<JournalEntry> journal,
      List<Heard> subscriptions,
      List<LeaseCall> leases) {
    this(operations, journal, subscriptions, leases, 0);
  }

  /** What clients wanted to change. */
  public List<SeenOperation.Commit> commits() {
    return only(SeenOperation.Commit.class);
  }

  public List<SeenOperation.Read> reads() {
    return only(SeenOperation.Read.class);
  }

  private <O extends SeenOperation> List<O> only(Class<O> kind) {
    return operations.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
