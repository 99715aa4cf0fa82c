package dev.ordinal.cloud;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.blox.Blox;
import dev.ordinal.cloud.together.Programs;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.services.ServiceScheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** All programs in this process, which are lost by being closed. */
final class ProgramsHere implements Programs {
  private static final Realm REALM = new Realm("us-east-1", "012345678910");
  private static final InetSocketAddress ANYWHERE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final EmbeddedStore store;
  private final List<Manager> managers;

  /** The first copy of each, until it is lost. */
  private final List<AutoCloseable> first;

  private final List<AutoCloseable> second;

  ProgramsHere(Path folder) {
    this.store = EmbeddedStore.start(folder, 3);
    this.managers = List.of(manager(), manager());
    this.first = new ArrayList<>(schedulers());
    this.second = schedulers();
  }

  private Manager manager() {
    return Manager.start(
        new Manager.Settings(
            store.addresses(),
            ANYWHERE,
            REALM,
            Map.of(),
            Manager.Settings.INSTANCES_MAX,
            Manager.Settings.STOPPED_KEPT));
  }

  private List<AutoCloseable> schedulers() {
    return List.of(
        ServiceScheduler.start(
            store.addresses(), REALM, new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO)),
        Blox.start(store.addresses(), ANYWHERE, REALM, Duration.ZERO),
        BatchScheduler.start(store.addresses(), REALM));
  }

  @Override
  public List<String> store() {
    return store.addresses();
  }

  @Override
  public List<URI> managers() {
    return managers.stream()
        .map(manager -> URI.create("http://127.0.0.1:" + manager.port()))
        .toList();
  }

  @Override
  public void loseLeader() {
    int leader = store.awaitLeader();
    store.stopReplica(leader);
    int _ = store.awaitLeader();
    store.startReplica(leader);
  }

  @Override
  public void loseCopies() {
    managers.getFirst().close();
    close(first);
    first.clear();
  }

  private static void close(List<AutoCloseable> programs) {
    for (AutoCloseable program : programs) {
      try {
        program.close();
      } catch (Exception failure) {
        throw new AssertionError(program + " cannot be closed", failure);
      }
    }
  }

  @Override
  public void close() {
    close(first);
    close(second);
    managers.forEach(Manager::close);
    store.close();
  }
}
