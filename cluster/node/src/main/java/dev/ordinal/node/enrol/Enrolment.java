package dev.ordinal.node.enrol;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Keeps a running machine in its cluster: it follows the servers, and notices its own removal. */
public final class Enrolment implements AutoCloseable {
  /** The time between two questions for the present servers. */
  static final Duration PAUSE = Duration.ofSeconds(10);

  /** The launcher sets it. */
  private static final String VERSION = System.getProperty("ordinal.version", "0");

  private final NodeFolder folder;
  private final NodeSettings settings;
  private final Optional<ServerDuties> duties;
  private final Optional<SuccessorWatch> successors;
  private final JoinClient client;
  private final Routine checkIn = new Routine("ask for the servers", this::checkIn);
  private final Routine announcement = new Routine("announce this machine", this::announce);
  private final CompletableFuture<String> removal = new CompletableFuture<>();
  private volatile List<Endpoints> servers;
  private String host;

  /** The host that the servers were last told; only {@link #announce} uses it. */
  private String announced = "";

  private Enrolment(NodeFolder folder) {
    this.folder = folder;
    this.settings = folder.settings();
    this.host = settings.endpoints().host();
    this.client = new JoinClient(folder);
    this.duties =
        settings.role() == Role.SERVER
            ? Optional.of(new ServerDuties(new ServerAccess(folder), client, removal::complete))
            : Optional.empty();
    // After a recovery, the access of the duties has just replaced the list.
    this.servers = folder.servers();
    this.successors = duties.map(_ -> new SuccessorWatch(folder, client, removal::complete));
  }

  /** Begins, without waiting for any other machine. A server's certificate is valid afterwards. */
  public static Enrolment start(NodeFolder folder) {
    Enrolment enrolment = new Enrolment(folder);
    enrolment.checkIn.start();
    // The first server has no row before it is a member.
    var _ =
        enrolment
            .duties
            .map(ServerDuties::member)
            .orElse(CompletableFuture.completedFuture(true))
            .thenRun(enrolment.announcement::start);
    return enrolment;
  }

  /** Waits until a server's programs can start. Returns false if the machine was removed. */
  public boolean awaitMember() {
    successors.ifPresent(watch -> CompletableFuture.anyOf(watch.asked(), removal).join());
    duties.ifPresent(server -> CompletableFuture.anyOf(server.member(), removal).join());
    return !removal.isDone();
  }

  /** Waits until the agent can register. On a server, the manager must run. */
  public void awaitOwnName() {
    duties.ifPresent(server -> CompletableFuture.anyOf(server.ownsName(), removal).join());
  }

  /** What fails now. A server needs no answer from the join ports of the others. */
  public Optional<String> problem() {
    return duties.map(ServerDuties::problem).orElseGet(checkIn::problem);
  }

  /** The host that this machine publishes now. */
  public synchronized String host() {
    try {
      host = OwnAddress.published(settings, servers);
    } catch (IOException noRoute) {
      // The last one may come back.
    }
    return host;
  }

  private Duration announce() throws InterruptedException {
    String present = host();
    if (!present.equals(announced)) {
      client.announce(withOwn().toList(), settings.name(), present, VERSION);
      announced = present;
    }
    return PAUSE;
  }

  /** Lets a server add and remove disposable workers. Returns what ends that. */
  public Runnable keepWorkers(ClusterStore store) {
    return duties.orElseThrow().keepWorkers(store);
  }

  /** The addresses of the replicas. */
  public List<String> store() {
    return withOwn().map(each -> each.address(Port.CLIENTS)).toList();
  }

  /** The present managers, in the order in which this machine should try them. */
  public List<URI> managers() {
    return withOwn().map(each -> each.url(Port.MANAGER)).toList();
  }

  private Stream<Endpoints> withOwn() {
    return Stream.concat(duties.stream().map(_ -> settings.endpoints()), servers.stream())
        .distinct();
  }

  /** The access key of a server's administrator: its secret by its ID. A worker has none. */
  public Map<String, String> adminKey() {
    return duties.map(ServerDuties::adminKey).orElse(Map.of());
  }

  /** The listener runs whenever {@link #adminKey} may have changed, and must not block. */
  public void onAdminKey(Runnable listener) {
    duties.ifPresent(server -> server.onFiles(listener));
  }

  /** Completes with a sentence for the user when a server says that this machine was removed. */
  public CompletableFuture<String> removal() {
    return removal.copy();
  }

  /** A server asks the others, because the replica of a removed server hears nothing. */
  private Duration checkIn() throws InterruptedException {
    servers = folder.servers();
    List<Endpoints> others =
        servers.stream()
            .filter(each -> duties.isEmpty() || !each.equals(settings.endpoints()))
            .toList();
    if (others.isEmpty()) {
      return PAUSE;
    }
    Optional<List<Endpoints>> present =
        client.servers(JoinClient.addresses(others), settings.name());
    if (present.isEmpty()) {
      removal.complete(removed(settings));
    } else if (duties.isEmpty()) {
      servers = preferredFirst(present.get(), settings);
      folder.saveServers(servers);
    }
    return PAUSE;
  }

  static String removed(NodeSettings settings) {
    return "%s was removed from its cluster; 'ordinal node leave' deletes its keys and data"
        .formatted(settings.name());
  }

  /** A server prefers itself. Workers spread over the servers by their names. */
  static List<Endpoints> preferredFirst(List<Endpoints> servers, NodeSettings machine) {
    List<Endpoints> ordered = new ArrayList<>(servers);
    int own = servers.indexOf(machine.endpoints());
    Collections.rotate(ordered, own < 0 ? machine.name().hashCode() : -own);
    return List.copyOf(ordered);
  }

  @Override
  public void close() {
    checkIn.close();
    announcement.close();
    successors.ifPresent(SuccessorWatch::close);
    client.close();
    duties.ifPresent(ServerDuties::close);
  }
}
