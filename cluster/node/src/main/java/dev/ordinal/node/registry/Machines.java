package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.TransactionView;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.server.data.Succession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machines of the cluster. */
public record Machines(OrdinalClient client) {
  /** The node number of the server that made the cluster. */
  public static final int FOUNDER = 1;

  static final int SERVERS_MAX = 16;
  private static final int WORKERS_MAX = 5_000;
  private static final Rows<Machine> SERVERS = new Rows<>("server", Machine.class);
  private static final Rows<Machine> WORKERS = new Rows<>("worker", Machine.class);
  private static final Rows<Integer> LAST = new Rows<>("last", Integer.class);
  private static final Rows<UUID> RECOVERED = new Rows<>("recovered", UUID.class);
  private static final String HISTORY = "history";
  private static final String REPLICA = "replica";

  /** The servers, then the workers. */
  public static List<Machine> all(ReadView view) {
    return Stream.concat(SERVERS.all(view).stream(), WORKERS.all(view).stream()).toList();
  }

  public static List<Machine> servers(ReadView view) {
    return SERVERS.all(view);
  }

  public static Optional<Machine> named(ReadView view, String name) {
    return SERVERS.get(view, name).or(() -> WORKERS.get(view, name));
  }

  /** The refusal of a machine that has neither a row nor a {@link Tombstone}. */
  public static EcsException unlisted(String name) {
    return EcsException.client(
        "the cluster does not list %s, and has no record of its removal;"
            + " see docs/operate/emergencies.md",
        name);
  }

  /** The servers that have finished joining; none while the rows {@link #predate} the history. */
  public static List<Endpoints> serving(ReadView view, UUID history) {
    if (predate(view, history)) {
      return List.of();
    }
    return SERVERS.all(view).stream()
        .filter(each -> !each.joining())
        .map(Machine::endpoints)
        .toList();
  }

  /** The node numbers of the servers. */
  public static Set<Integer> replicas(ReadView view) {
    return SERVERS.all(view).stream().map(Machine::replica).collect(Collectors.toSet());
  }

  /** Whether any server was ever added. */
  public static boolean isFounded(ReadView view) {
    return LAST.get(view, REPLICA).isPresent();
  }

  /**
   * Adds a machine. A server gets an unused node number, at least the wanted one. A repeat returns
   * the same machine.
   */
  public Machine add(Machine wanted) {
    return add(wanted, _ -> {});
  }

  /** The same. {@code admission} runs in its transaction, unless this is a repeat. */
  Machine add(Machine wanted, Consumer<TransactionView> admission) {
    // A count inside the transaction would make all concurrent joins conflict.
    long others =
        rows(wanted).all(client.snapshot()).stream()
            .filter(each -> !each.name().equals(wanted.name()))
            .count();
    if (others >= (wanted.role() == Role.SERVER ? SERVERS_MAX : WORKERS_MAX)) {
      throw EcsException.client(
          "the cluster has its limit of %d %ss; remove one first", others, wanted.role());
    }
    return client
        .transact(view ->
            named(view, wanted.name())
                .map(known -> repeated(known, wanted))
                .orElseGet(() -> {
                  admission.accept(view);
                  return insert(view, wanted);
                }))
        .orThrow();
  }

  private static Machine repeated(Machine known, Machine wanted) {
    if (!known.equals(wanted.withReplica(known.replica()))) {
      throw EcsException.client(
          "the name %s belongs to a %s at %s; choose another with --name, or run 'ordinal"
              + " node remove %s' on a server. If that machine has moved, run"
              + " 'ordinal node address' on it",
          known.name(), known.role(), known.endpoints().host(), known.name());
    }
    return known;
  }

  private static Machine insert(TransactionView view, Machine wanted) {
    Machine added = wanted.role() == Role.SERVER ? numbered(view, wanted) : wanted;
    rows(added).put(view, added.name(), added);
    return added;
  }

  private static Machine numbered(TransactionView view, Machine server) {
    String address = server.endpoints().address(Port.PEERS);
    for (Machine other : SERVERS.all(view)) {
      if (other.endpoints().address(Port.PEERS).equals(address)) {
        throw EcsException.client(
            "%s is the address of server %s; if that is gone, run 'ordinal node remove %s' on"
                + " a server. If it has moved, run 'ordinal node address' on it",
            address, other.name(), other.name());
      }
    }
    int number = Math.max(server.replica(), LAST.get(view, REPLICA).orElse(0) + 1);
    LAST.put(view, REPLICA, number);
    return server.withReplica(number);
  }

  /** Notes that a server has finished joining, unless it was removed meanwhile. */
  public void markJoined(Machine server) {
    Rows.update(
        client,
        view ->
            SERVERS
                .get(view, server.name())
                .filter(server::equals)
                .ifPresent(known -> SERVERS.put(view, known.name(), known.joined())));
  }

  /** Gives a machine another address, unless it was removed meanwhile. */
  public void move(Machine machine, String host) {
    Rows.update(
        client,
        view ->
            present(view, machine)
                .ifPresent(known -> rows(known).put(view, known.name(), known.at(host))));
  }

  private static Optional<Machine> present(ReadView view, Machine machine) {
    return named(view, machine.name()).filter(known -> known.id().equals(machine.id()));
  }

  /** Replaces the row of {@code machine} by a {@link Tombstone}. */
  public void remove(Machine machine, Instant now) {
    List<Tombstone> surplus = Tombstone.surplus(client.snapshot());
    Rows.update(
        client,
        view -> {
          if (present(view, machine).isPresent()) {
            surplus.forEach(each -> each.delete(view));
            bury(view, machine, now);
          }
        });
  }

  private static void bury(TransactionView view, Machine machine, Instant now) {
    Upgrades.forget(view, machine.name());
    KeyRevisions.forget(view, machine.name());
    Administrators.forget(view, machine.name());
    rows(machine).delete(view, machine.name());
    new Tombstone(machine, now).put(view);
  }

  /**
   * Lists the server of a restored store. It takes its name and its node number from any machine of
   * the backup.
   */
  public void adopt(Machine server, Instant now) {
    Rows.update(
        client,
        view -> {
          Optional<Machine> namesake =
              named(view, server.name()).filter(known -> !known.id().equals(server.id()));
          int unused = LAST.get(view, REPLICA).orElse(FOUNDER) + 1;
          for (Machine lost : SERVERS.all(view)) {
            if (lost.replica() == server.replica() && !lost.name().equals(server.name())) {
              SERVERS.put(view, lost.name(), lost.withReplica(unused));
            }
          }
          namesake.ifPresent(lost -> bury(view, lost, now));
          LAST.put(view, REPLICA, unused);
          SERVERS.put(view, server.name(), server);
        });
  }

  /** Whether the rows may still list servers of the history that {@code history} has replaced. */
  public static boolean predate(ReadView view, UUID history) {
    return Succession.isRecovered(history)
        && !RECOVERED.get(view, HISTORY).equals(Optional.of(history));
  }

  /** Notes that the servers which were lost before {@code history} are removed. */
  public void markRecovered(UUID history) {
    Rows.update(client, view -> RECOVERED.put(view, HISTORY, history));
  }

  private static Rows<Machine> rows(Machine machine) {
    return machine.role() == Role.SERVER ? SERVERS : WORKERS;
  }
}
