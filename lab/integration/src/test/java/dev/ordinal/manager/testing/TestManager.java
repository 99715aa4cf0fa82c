package dev.ordinal.manager.testing;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretStore;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseListRequest;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A manager on a store of its own, both in this process and on loopback. */
public final class TestManager implements AutoCloseable {
  private final TestCluster store;
  private final Path secretKey;
  private final Manager manager;

  private TestManager(TestCluster store, Path secretKey) {
    this.secretKey = secretKey;
    this.store = store;
    this.manager = another();
  }

  public static TestManager start(Path folder) {
    return new TestManager(TestCluster.start(folder, 1), folder.resolve("secret.key"));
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
            Optional.of(secretKey)));
  }

  /** Stores a secret, as {@code ordinal cluster secret put} does. */
  public void putSecret(String name, String value) throws IOException {
    Keyring keys = Files.exists(secretKey) ? Keyring.read(secretKey) : Keyring.create(secretKey);
    try (OrdinalClient client = OrdinalClient.builder(store.addresses()).build()) {
      var _ = new SecretStore(client).put(name, value, keys);
    }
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
    LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(store.channel(1));
    return leases.list(LeaseListRequest.getDefaultInstance()).getLeasesList().stream()
        .map(lease -> LeaseRevokeRequest.newBuilder().setLease(lease).build())
        .mapToLong(request -> leases.revoke(request).getOrder())
        .min()
        .orElseThrow();
  }

  public int port() {
    return manager.port();
  }

  @Override
  public void close() {
    manager.close();
    store.close();
  }
}
