package dev.ordinal.manager;

import com.google.common.net.HostAndPort;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.common.Internal;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.migration.Migration;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.manager.webhooks.WebhookDeliveries;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One copy of the cluster manager. All its state is in the store. */
public final class Manager implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Manager.class);

  /** Empty if it shares the client of other programs. */
  private final Optional<OrdinalClient> ownClient;

  private final ManagerCore core;
  private final HttpListener server;
  private final URI url;
  private final WebhookDeliveries webhooks;

  /** Null if it shares a process with the schedulers. */
  private volatile @Nullable SchedulerOnDemand jobs;

  private final AtomicBoolean closed = new AtomicBoolean();

  private Manager(Settings settings, OrdinalClient client, Optional<ClusterStore> shared) {
    this.ownClient = shared.isEmpty() ? Optional.of(client) : Optional.empty();
    Supplier<ClusterStore> clusters =
        () -> shared.map(ClusterStore::share).orElseGet(() -> new ClusterStore(client));
    this.core = new ManagerCore(client, clusters, settings, new SecureRandom(), null);
    this.server = core.handlers().listen(settings.address());
    this.url = settings.advertised().orElseGet(() -> url(settings.address(), server.port()));
    core.start(url);
    core.keepMigrated();
    core.boundChangeRecords();
    core.followHostGrants();
    core.maintainRoleKeys();
    this.webhooks = new WebhookDeliveries(client, core.store(), settings.realm());
  }

  /** The address that it listens on, or the name of this machine if it listens on all. */
  private static URI url(InetSocketAddress address, int port) {
    String host = address.getHostString();
    try {
      if (address.getAddress().isAnyLocalAddress()) {
        host = InetAddress.getLocalHost().getHostName();
      }
    } catch (UnknownHostException e) {
      LOG.atWarn().log("this machine has no name for other managers to use; set --advertise");
    }
    return URI.create(HttpTls.scheme() + "://" + HostAndPort.fromParts(host, port));
  }

  /**
   * Settings of a manager.
   *
   * @param store replicas, host:port
   * @param address to listen on; port 0: any free one
   * @param secrets by access key ID; without these and {@code accessKeys}, everybody may use the
   *     manager, and {@code address} must be a loopback address
   * @param instancesMax the limit of container instances in a new cluster
   * @param stoppedKept how long stopped tasks, deregistered instances and deleted services can be
   *     described
   * @param secretKey the key file for the secrets of tasks; empty: tasks with secrets cannot start
   * @param advertised where other managers reach this one; empty: derived from {@code address}
   * @param accessKeys a file with more keys, which may change while the manager runs
   */
  public record Settings(
      List<String> store,
      InetSocketAddress address,
      Realm realm,
      Map<String, String> secrets,
      long instancesMax,
      Duration stoppedKept,
      Optional<Path> secretKey,
      Optional<URI> advertised,
      Optional<Path> accessKeys) {
    /** What Amazon ECS allowed in 2018. */
    public static final long INSTANCES_MAX = 1_000;

    public static final Duration STOPPED_KEPT = Duration.ofHours(24);

    public Settings {
      store = List.copyOf(store);
      secrets = Map.copyOf(secrets);
      if (secrets.isEmpty() && accessKeys.isEmpty()) {
        ListenAddress.requireLoopback(
            address, "the manager needs --access-key or --access-keys to listen there");
      }
    }

    /** Without key files, and reachable where it listens. */
    public Settings(
        List<String> store,
        InetSocketAddress address,
        Realm realm,
        Map<String, String> secrets,
        long instancesMax,
        Duration stoppedKept) {
      this(
          store,
          address,
          realm,
          secrets,
          instancesMax,
          stoppedKept,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
  }

  /**
   * Begins.
   *
   * @throws EcsException if the store does not answer, or a manager runs that is too old
   */
  public static Manager start(Settings settings) {
    OrdinalClient client = OrdinalClient.builder(settings.store()).name("cluster-manager").build();
    Migration migration = new Migration(client, settings.stoppedKept());
    boolean hasAnswered;
    try {
      hasAnswered = migration.beforeStart();
    } catch (EcsException refused) {
      client.close();
      throw refused;
    }
    Manager manager = new Manager(settings, client, Optional.empty());
    try {
      Catalog _ = manager.core.store().currentAtStart();
      if (!hasAnswered) {
        migration.beforeStart();
      }
      manager.core.recordVersion(manager.url);
      manager.jobs = new SchedulerOnDemand(manager.core.store(), settings.realm());
      return manager;
    } catch (EcsException unreachable) {
      manager.close();
      throw unreachable;
    }
  }

  /** Begins on the client and the mirror of {@code shared}, which it leaves open. */
  @Internal
  public static Manager on(ClusterStore shared, Settings settings) {
    return new Manager(settings, shared.client(), Optional.of(shared));
  }

  /** The port that it listens on. */
  public int port() {
    return server.port();
  }

  /** Answers the requests already received, then stops. Further calls do nothing. */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    webhooks.close();
    core.schedulers().close(); // Their waiting calls would hold up the server.
    server.close();
    Optional.ofNullable(jobs).ifPresent(SchedulerOnDemand::close);
    core.close();
    ownClient.ifPresent(OrdinalClient::close);
  }
}
