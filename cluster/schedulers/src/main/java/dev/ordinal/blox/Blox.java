package dev.ordinal.blox;

import dev.ordinal.engine.Engine;
import dev.ordinal.http.HttpListener;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.services.plan.Health;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * One copy of Blox: the scheduler of daemons and the APIs of both services. All its state is in the
 * store.
 */
public final class Blox implements AutoCloseable {
  private final ClusterStore store;
  private final ReconcileLoop scheduler;
  private final Optional<HttpListener> server;

  private Blox(ApiContext site, Optional<InetSocketAddress> address, Duration healthyAfter) {
    this.store = site.store();
    this.server = address.map(each -> BloxHandler.listen(each, site));
    this.scheduler =
        new ReconcileLoop(
            site.store(),
            DaemonReconciler.SCHEDULER,
            null,
            new DaemonReconciler(new Engine(site.store(), site.realm()), healthyAfter));
  }

  /**
   * Begins.
   *
   * @param addresses replicas of the store, host:port
   * @param address on loopback, to listen on; port 0: any free one
   * @param healthyAfter how long a new daemon must run on one instance before it replaces the
   *     others
   * @throws RuntimeException if the store does not answer or the port is in use
   */
  public static Blox start(
      List<String> addresses, InetSocketAddress address, Realm realm, Duration healthyAfter) {
    requireLoopback(address);
    ClusterStore store = ClusterStore.connectScheduler(addresses, "blox");
    try {
      return new Blox(
          new ApiContext(store, realm, InstantSource.system(), 0),
          Optional.of(address),
          healthyAfter);
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
  }

  /**
   * Begins on the mirror of {@code shared}, which it leaves open.
   *
   * @param address of the APIs; empty: only the scheduler runs
   */
  public static Blox on(ClusterStore shared, Optional<InetSocketAddress> address, Realm realm) {
    address.ifPresent(Blox::requireLoopback);
    return new Blox(
        new ApiContext(shared.share(), realm, InstantSource.system(), 0),
        address,
        Health.HEALTHY_AFTER);
  }

  private static void requireLoopback(InetSocketAddress address) {
    ListenAddress.requireLoopback(
        address,
        "Blox has no access keys, so listen on loopback, behind a proxy that authenticates them");
  }

  /** The port of the APIs, which it must serve. */
  public int port() {
    return server.orElseThrow().port();
  }

  /** Answers the requests already received, then stops. Daemons keep running. */
  @Override
  public void close() {
    scheduler.close();
    server.ifPresent(HttpListener::close);
    store.close();
  }
}
