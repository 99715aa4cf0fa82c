package dev.ordinal.node.programs;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.blox.Blox;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.Console;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.migration.Migration;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.dns.DnsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A manager and all shipped schedulers in one process, with DNS and a console if wanted. They share
 * one client and one mirror. Each scheduler still plans and commits by itself, under its own name.
 */
public final class ControlPlane implements AutoCloseable {
  private final ClusterStore store;
  private final Manager manager;
  private final Blox daemons;

  private final AtomicReference<@Nullable Console> console = new AtomicReference<>();

  /** Each stops one program. */
  private final List<Runnable> stops = new CopyOnWriteArrayList<>();

  /**
   * Starts the manager and the schedulers.
   *
   * @param bloxApi where Blox serves its APIs, which ask for no key; empty: nowhere
   * @throws RuntimeException if the store does not answer or refuses this identity, or a port is in
   *     use
   */
  public ControlPlane(Manager.Settings settings, Optional<InetSocketAddress> bloxApi) {
    boolean hasAnswered;
    try (OrdinalClient client =
        OrdinalClient.builder(settings.store()).name("control-plane").build()) {
      hasAnswered = new Migration(client, settings.stoppedKept()).beforeStart();
    }
    this.store = ClusterStore.connectScheduler(settings.store(), "control-plane");
    try {
      if (!hasAnswered) {
        var _ = store.currentAtStart();
        new Migration(store.client(), settings.stoppedKept()).beforeStart();
      }
      this.manager = Manager.on(store, settings);
      stops.add(manager::close);
      this.daemons = Blox.on(store, bloxApi, settings.realm());
      stops.add(daemons::close);
      stops.add(ServiceScheduler.on(store, settings.realm(), ServiceScheduler.Pace.USUAL)::close);
      stops.add(BatchScheduler.on(store, settings.realm())::close);
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  /** Publishes the targets of services, until this is closed. */
  public void serveDns(InetSocketAddress address) throws IOException {
    stops.add(DnsServer.start(address, DnsServer.DOMAIN, store::latest)::close);
  }

  /** Serves a console in place of the last one, until this is closed. */
  public Console serveConsole(Console.Settings settings) {
    stopConsole();
    Console console = Console.on(store, settings);
    this.console.set(console);
    return console;
  }

  private void stopConsole() {
    Optional.ofNullable(console.getAndSet(null)).ifPresent(Console::close);
  }

  /** Gives the clusters of a new store a network. */
  public void networkNewStore() {
    FeatureRows.networkNewStore(store.client());
  }

  ClusterStore store() {
    return store;
  }

  public int managerPort() {
    return manager.port();
  }

  /** The port of the APIs of Blox, which it must serve. */
  public int bloxPort() {
    return daemons.port();
  }

  /** Stops all programs at once, because each may wait for a store that is gone. */
  @Override
  public void close() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      stops.forEach(threads::execute);
      threads.execute(this::stopConsole);
    }
    store.close();
  }
}
