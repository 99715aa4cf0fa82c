package dev.ordinal.testkit;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Host;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.ManagerCore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.network.SimulatedNetwork;
import dev.ordinal.testkit.network.Uplink;
import dev.ordinal.testkit.store.SimulatedStore;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;

/** One manager of a simulated cluster. It serves the API and the agents, and posts no webhooks. */
public final class SimulatedManager extends Program {

  private static final long INSTANCES_MAX = 1_000_000;

  private final SimulatedNetwork network;
  private final Realm realm;
  private final URI address;

  SimulatedManager(
      EventLoop loop, SimulatedStore store, SimulatedNetwork network, Realm realm, int number) {
    super(loop, store, "manager " + number);
    this.network = network;
    this.realm = realm;
    this.address = URI.create("http://manager-" + number + ".invalid");
  }

  /** Only a name. No socket is opened. */
  URI address() {
    return address;
  }

  @Override
  void main(SimulatedProcess own, OrdinalClient client) {
    Manager.Settings settings =
        new Manager.Settings(
            List.of(),
            InetSocketAddress.createUnresolved(address.getHost(), 0),
            realm,
            Map.of(),
            INSTANCES_MAX,
            Manager.Settings.STOPPED_KEPT);
    ManagerCore core =
        new ManagerCore(
            client, settings, entropy(own), new Uplink(network, own.random()).peers(own));
    core.start(address);
    network.listen(address, own, core.handlers());
  }

  /** The manager's public key is in the journal, so it must follow from the seed. */
  private static SecureRandom entropy(Host host) {
    try {
      SecureRandom entropy = SecureRandom.getInstance("SHA1PRNG");
      entropy.setSeed(host.random().nextLong() | 1); // It ignores a seed of 0.
      return entropy;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK lacks SHA1PRNG", e);
    }
  }
}
