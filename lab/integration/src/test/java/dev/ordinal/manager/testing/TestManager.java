package dev.ordinal.manager.testing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretStore;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseListRequest;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A manager on an embedded store, for tests of real sockets and outside programs. Other tests use
 * the simulated cluster.
 */
public final class TestManager implements AutoCloseable {
  private final EmbeddedStore store;
  private final Path secretKey;
  private final Manager manager;
  private final Map<String, SimulatedFleet> agents = new HashMap<>();

  private TestManager(EmbeddedStore store, Path secretKey) {
    this.secretKey = secretKey;
    this.store = store;
    this.manager = another();
  }

  public static TestManager start(Path folder) {
    return new TestManager(EmbeddedStore.start(folder, 1), folder.resolve("secret.key"));
  }

  /** One more manager on the same store; its caller closes it. */
  public Manager another() {
    return another(Map.of());
  }

  /**
   * The same, for those alone who sign.
   *
   * @param secrets by access key ID
   */
  public Manager another(Map<String, String> secrets) {
    return Manager.start(
        new Manager.Settings(
            store.addresses(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            realm(),
            secrets,
            Manager.Settings.INSTANCES_MAX,
            Manager.Settings.STOPPED_KEPT,
            Optional.of(secretKey),
            Optional.empty(),
            Optional.empty()));
  }

  /** Starts an agent whose containers run until they are stopped, and waits for its connection. */
  public void addInstance(String cluster, String type, String zone) {
    List<URI> endpoints = List.of(URI.create("http://127.0.0.1:" + port()));
    SimulatedFleet fleet =
        agents.computeIfAbsent(
            cluster, _ -> new SimulatedFleet(cluster, endpoints, ContainerLifetime.ENDLESS));
    fleet.add(type, zone);
    EcsClient ecs = new EcsClient(port());
    String connected = "{'cluster': '%s', 'filter': 'agentConnected == true'}".formatted(cluster);
    await()
        .until(() ->
            ecs.call("ListContainerInstances", connected).path("containerInstanceArns").size()
                == fleet.size());
  }

  /** Stores a secret, as {@code ordinal cluster secret put} does. */
  public void putSecret(String name, String value) throws IOException {
    Keyring keys = Files.exists(secretKey) ? Keyring.read(secretKey) : Keyring.create(secretKey);
    var _ = new SecretStore(store.client()).put(name, value, keys);
  }

  public Realm realm() {
    return new Realm("us-east-1", "012345678910");
  }

  public List<String> storeAddresses() {
    return store.addresses();
  }

  /** Ends the manager; the store goes on. */
  public void stopManager() {
    manager.close();
  }

  /**
   * Ends all leases, as the store does when it hears of nobody; returns the order ID of the first
   * end.
   */
  public long endLeases() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(store.addresses().getFirst()).usePlaintext().build();
    try {
      LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(channel);
      return leases.list(LeaseListRequest.getDefaultInstance()).getLeasesList().stream()
          .map(lease -> LeaseRevokeRequest.newBuilder().setLease(lease).build())
          .mapToLong(request -> leases.revoke(request).getOrder())
          .min()
          .orElseThrow();
    } finally {
      channel.shutdownNow();
    }
  }

  public int port() {
    return manager.port();
  }

  @Override
  public void close() {
    agents.values().forEach(SimulatedFleet::close);
    manager.close();
    store.close();
  }
}
