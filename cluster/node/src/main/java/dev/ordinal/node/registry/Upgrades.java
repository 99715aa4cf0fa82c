package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.TransactionView;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.node.folder.Port;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The versions of the machines, and the turn that lets one server at a time restart. */
public record Upgrades(OrdinalClient client) {
  /** A node stops within this time. After that, the leader knows that its replica is down. */
  private static final Duration TURN_TIME = Duration.ofSeconds(100);

  private static final Rows<Entry> VERSIONS = new Rows<>("version", Entry.class);
  private static final Rows<String> TURN = new Rows<>("turn", String.class);
  private static final String RESTART = "restart";

  record Entry(String name, String version) {}

  /** Records the version that a machine has started with, and ends its turn. */
  public void started(String name, String version) {
    if (!version.matches("\\d{1,4}(\\.\\d{1,4}){0,3}(-\\w[\\w.]{0,30})?")) {
      throw new IllegalArgumentException("the version must have a form such as 1.2.3 or 1.2.3-rc1");
    }
    Rows.update(
        client,
        view -> {
          VERSIONS.put(view, name, new Entry(name, version));
          if (TURN.get(view, RESTART).equals(Optional.of(name))) {
            TURN.delete(view, RESTART);
          }
        });
  }

  /**
   * Copies the versions of all servers to where managers and schedulers read them. The server
   * {@code own} counts with this release before it has announced that, and one that is joining only
   * once its version is known.
   */
  public void publish(String own) {
    boolean _ =
        new DirectStore(client)
            .change(draft -> {
              List<ManagerVersion> servers = new ArrayList<>();
              for (Machine each : Machines.servers(draft.view())) {
                Optional<String> version =
                    VERSIONS.get(draft.view(), each.name()).map(Entry::version);
                if (each.name().equals(own)
                    && version
                        .filter(known -> known.startsWith(ClusterLevel.OWN_RELEASE))
                        .isEmpty()) {
                  version = Optional.of(ClusterLevel.OWN_RELEASE);
                  VERSIONS.put(draft.writes(), own, new Entry(own, ClusterLevel.OWN_RELEASE));
                }
                if (version.isPresent() || !each.joining()) {
                  servers.add(
                      new ManagerVersion(
                          each.endpoints().address(Port.MANAGER),
                          each.name(),
                          version.orElse(ManagerVersion.UNKNOWN)));
                }
              }
              Versions.putServers(draft, servers);
              return true;
            });
  }

  /** Gives the server the turn, unless another has it. Returns the name of its holder. */
  public String takeTurn(String name) {
    return client
        .transact(view -> {
          String holder = TURN.get(view, RESTART).orElse(name);
          if (holder.equals(name)) {
            TURN.put(view, RESTART, name, Tenure.limited(TURN_TIME));
          }
          return holder;
        })
        .orThrow();
  }

  static void forget(TransactionView view, String name) {
    VERSIONS.delete(view, name);
  }

  /** The versions that machines have announced, by their names. */
  public static Map<String, String> versions(ReadView view) {
    return VERSIONS.all(view).stream().collect(Collectors.toMap(Entry::name, Entry::version));
  }

  /** The first machine that lags behind the newest: followers, then the leader, then workers. */
  public static Optional<Machine> next(
      List<Machine> all, Map<String, String> versions, int leader) {
    Function<Machine, Version> version =
        each -> Version.parse(versions.getOrDefault(each.name(), ManagerVersion.UNKNOWN));
    return all.stream()
        .map(version)
        .max(Comparator.naturalOrder())
        .flatMap(newest ->
            all.stream()
                .filter(each -> version.apply(each).compareTo(newest) < 0)
                .min(
                    Comparator.comparing(Machine::role)
                        .thenComparing(each -> each.replica() == leader)));
  }
}
