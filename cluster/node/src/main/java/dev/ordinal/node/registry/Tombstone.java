package dev.ordinal.node.registry;

import dev.ordinal.client.ReadView;
import dev.ordinal.client.TransactionView;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Role;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The record of a removal. Only this stops a machine, because a row can go missing by mistake. */
public record Tombstone(Machine machine, Instant removedAt) {
  private static final int COUNT_MAX = 5_000;
  private static final Rows<Tombstone> ROWS = new Rows<>("removed", Tombstone.class);

  /** Finds that of the machine whose agent has this {@code secret}. */
  public static Optional<Tombstone> find(
      ReadView view, ClusterKey key, String name, String secret) {
    return named(view, name).stream()
        .filter(each -> key.identifies(each.machine(), secret))
        .findAny();
  }

  static List<Tombstone> named(ReadView view, String name) {
    return ROWS.under(view, name + "/");
  }

  /** Where the servers were that were removed last. */
  public static List<Endpoints> lastServers(ReadView view, Instant since) {
    return ROWS.all(view).stream()
        .filter(each -> each.machine().role() == Role.SERVER && each.removedAt().isAfter(since))
        .sorted(Comparator.comparing(Tombstone::removedAt).reversed())
        .limit(Machines.SERVERS_MAX)
        .map(each -> each.machine().endpoints())
        .toList();
  }

  /** The oldest ones, which must go before another is added. */
  static List<Tombstone> surplus(ReadView view) {
    return ROWS.all(view).stream()
        .sorted(Comparator.comparing(Tombstone::removedAt).reversed())
        .skip(COUNT_MAX - 1)
        .toList();
  }

  void put(TransactionView view) {
    ROWS.put(view, name(), this);
  }

  void delete(TransactionView view) {
    ROWS.delete(view, name());
  }

  private String name() {
    return machine.name() + "/" + machine.id();
  }
}
