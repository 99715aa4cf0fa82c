package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.TransactionView;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.KeyBundle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Records which {@link KeyBundle} is in force, and which one each machine has. */
public record KeyRevisions(OrdinalClient client) {
  private static final Rows<Revision> CURRENT = new Rows<>("keys", Revision.class);
  private static final Rows<Receipt> RECEIPTS = new Rows<>("keys-of", Receipt.class);
  private static final String NAME = "current";

  /** Names a bundle. */
  public record Revision(long number, UUID id) {}

  /** The agent of {@code machine} signs with a secret from the keys with the ID {@code keys}. */
  record Receipt(String machine, long revision, String keys) {}

  /** Empty if the keys have never changed. */
  public static Optional<Revision> current(ReadView view) {
    return CURRENT.get(view, NAME);
  }

  private static long number(ReadView view) {
    return current(view).map(Revision::number).orElse(0L);
  }

  /**
   * Puts a bundle in force. All servers must have it on their disks, so that no failure loses it.
   *
   * @param holders the servers that have it
   */
  public void commit(KeyBundle next, List<Machine> holders) {
    Rows.update(
        client,
        view -> {
          if (number(view) != next.revision() - 1 || !Machines.servers(view).equals(holders)) {
            throw new EcsException(
                EcsException.Kind.SERVER, "the keys or the servers have changed meanwhile");
          }
          CURRENT.put(view, NAME, new Revision(next.revision(), next.id()));
        });
  }

  /** Keys never go back, but a recovery, a restore or a revert can take their row back. */
  public void raiseTo(KeyBundle installed) {
    Rows.update(
        client,
        view -> {
          if (number(view) < installed.revision()) {
            CURRENT.put(view, NAME, new Revision(installed.revision(), installed.id()));
          }
        });
  }

  /** Records that a machine has installed its part of a bundle. */
  public void confirm(String machine, KeyBundle installed) {
    Rows.update(
        client,
        view -> {
          if (Machines.named(view, machine).isPresent() && number(view) == installed.revision()) {
            RECEIPTS.put(
                view, machine, new Receipt(machine, installed.revision(), installed.inUse().id()));
          }
        });
  }

  public static boolean lags(ReadView view, String machine) {
    return RECEIPTS.get(view, machine).map(Receipt::revision).orElse(0L) != number(view);
  }

  /** The machines that have not confirmed the bundle in force. */
  public static List<Machine> lagging(ReadView view) {
    long number = number(view);
    Map<String, Long> confirmed =
        RECEIPTS.all(view).stream().collect(Collectors.toMap(Receipt::machine, Receipt::revision));
    return Machines.all(view).stream()
        .filter(each -> confirmed.getOrDefault(each.name(), 0L) != number)
        .toList();
  }

  /** The IDs of the keys that agents use, by machine. */
  static Map<String, String> held(ReadView view) {
    return RECEIPTS.all(view).stream().collect(Collectors.toMap(Receipt::machine, Receipt::keys));
  }

  static void forget(TransactionView view, String machine) {
    RECEIPTS.delete(view, machine);
  }
}
