package dev.ordinal.manager;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.protocol.SessionTable;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Host;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.RequestLoop;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.AgentSession;
import dev.ordinal.manager.agents.AgentSessions;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.agents.ClusterUse;
import dev.ordinal.manager.agents.PeerManagers;
import dev.ordinal.manager.api.AgentKeys;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.directory.Directories;
import dev.ordinal.manager.exec.ExecService;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.history.UnrecordedEnds;
import dev.ordinal.manager.http.AgentServices;
import dev.ordinal.manager.http.RequestHandlers;
import dev.ordinal.manager.keys.AccessKeys;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.metrics.UsageService;
import dev.ordinal.manager.migration.Migration;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.output.LogsService;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.remote.CommandCall;
import dev.ordinal.manager.remote.VerbCall;
import dev.ordinal.manager.roles.RoleKeys;
import dev.ordinal.manager.roles.RoleTokens;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.timers.Autoscaler;
import dev.ordinal.manager.timers.HostGrants;
import dev.ordinal.manager.timers.LoadAttributes;
import dev.ordinal.manager.timers.Timers;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A manager without its port and webhooks: the API, the sessions of agents, and housekeeping. It
 * runs on the host of its client, so it can be simulated.
 */
public final class ManagerCore implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ManagerCore.class);
  private static final Duration SWEEP_PAUSE = Duration.ofMinutes(1);
  private static final Duration REPAIR_PAUSE = Duration.ofSeconds(10);

  private final Host host;
  private final ClusterStore store;
  private final Presence presence;
  private final PeerManagers peers;
  private final SessionTable schedulers;
  private final RequestHandlers handlers;
  private final RequestLog log;
  private final RoleKeys roleKeys;
  private final LiveUse use;
  private final LiveUse ownUse;
  private final Realm realm;
  private final Duration stoppedKept;
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /**
   * Creates a manager; {@link #start} starts it.
   *
   * @param client is not closed by this class
   * @param entropy for the key by which other managers know this one, and those that sign tokens
   */
  public ManagerCore(OrdinalClient client, Manager.Settings settings, SecureRandom entropy) {
    this(client, () -> new ClusterStore(client), settings, entropy, null);
  }

  /** The same on a simulated network, over which {@code others} reaches the other managers. */
  public ManagerCore(
      OrdinalClient client,
      Manager.Settings settings,
      SecureRandom entropy,
      ClusterUse.Peers others) {
    this(client, () -> new ClusterStore(client), settings, entropy, others);
  }

  /** The same on the store that {@code clusters} opens, which it closes. */
  ManagerCore(
      OrdinalClient client,
      Supplier<ClusterStore> clusters,
      Manager.Settings settings,
      SecureRandom entropy,
      ClusterUse.@Nullable Peers others) {
    this.host = client.host();
    AccessKeys keys = new AccessKeys(settings.secrets(), settings.accessKeys(), host::nanoTime);
    this.realm = settings.realm();
    this.stoppedKept = settings.stoppedKept();
    this.store = clusters.get();
    store.preferLeader();
    this.presence = new Presence(client);
    this.peers = new PeerManagers(store, presence, entropy);
    Directories directories = Directories.on(store);
    var _ = closed.thenRun(directories::close);
    this.roleKeys = new RoleKeys(store, host.clock(), entropy);
    AgentSessions sessions =
        AgentSessions.on(
            store,
            presence,
            peers,
            new AgentSession.Credentials(
                () -> new SecretReader(client, settings.secretKey()),
                new RoleTokens(store, roleKeys, settings.store())),
            directories);
    AgentChannels agents = new AgentChannels(store, sessions, peers);
    this.log = new RequestLog(store);
    Map<String, CallerService> channels = new HashMap<>();
    UsageService usage = new UsageService(store, agents);
    channels.put(TaskUsage.KIND, usage);
    channels.put(LogQuery.KIND, log.around("cluster logs", new LogsService(store, agents)));
    channels.put(
        ExecRequest.KIND, log.around("cluster exec", new ExecService(store, agents, keys)));
    VerbService verbs = new VerbService(store, settings.secretKey(), log.refusals());
    channels.put(VerbCall.KIND, verbs);
    ApiContext site =
        new ApiContext(store, settings.realm(), host.clock(), settings.instancesMax());
    channels.put(ListingService.KIND, new ListingService(site));
    channels.put(
        CommandCall.KIND,
        new CommandService(verbs, Suppliers.memoize(() -> new EcsApi(site)), usage));
    this.use = new ClusterUse(store, agents, others == null ? agents::useAt : others);
    this.ownUse = sessions::use;
    this.schedulers = new SessionTable(store, realm, use);
    this.handlers =
        new RequestHandlers(site, new AgentServices(agents, channels), schedulers, log, keys);
  }

  public ClusterStore store() {
    return store;
  }

  SessionTable schedulers() {
    return schedulers;
  }

  public RequestHandlers handlers() {
    return handlers;
  }

  /** Starts to serve agents and to keep house. Other managers reach this one at {@code url}. */
  public void start(URI url) {
    peers.listensAt(url);
    RequestLoop requests = new RequestLoop(new Engine(store, realm));
    var _ = closed.thenRun(requests::close);
    repeat("sweeper", SWEEP_PAUSE, this::forget);
    repeat("publisher", REPAIR_PAUSE, this::republish);
    repeat("counters", REPAIR_PAUSE, this::maintainCounters);
    repeat("timers", Timers.PAUSE, new Timers(store)::tick);
    Archiver archiver = new Archiver(store);
    repeat("archiver", Archiver.PAUSE, () -> archive(archiver));
    repeat("autoscaler", TaskUsage.Samples.PAUSE, new Autoscaler(store, use)::tick);
    repeat(
        "load",
        LoadAttributes.PAUSE,
        logging(
            "the load of instances could not be published",
            new LoadAttributes(store, ownUse)::tick));
  }

  /** Starts to delete old records of who did what. A simulation is too short for that. */
  void boundChangeRecords() {
    repeat(
        "change records",
        SWEEP_PAUSE,
        logging("old records of changes could not be deleted", () -> log.retention().run()));
  }

  /** Records the release of a separate manager. A node records its servers itself. */
  void recordVersion(URI url) {
    ManagerVersion own = ManagerVersion.at(url.toString(), ClusterLevel.OWN_RELEASE);
    Runnable chore =
        logging("the version could not be recorded", () -> Versions.putManager(store, own));
    chore.run();
    repeat("versions", REPAIR_PAUSE, chore);
  }

  /** Starts to extend the right to use the host to the work that teams have submitted before. */
  void followHostGrants() {
    HostGrants grants = new HostGrants(store, handlers::accessRules);
    repeat(
        "host grants",
        REPAIR_PAUSE,
        logging("a team's work could not be given the right --use-host", grants));
  }

  /** Starts to retire the keys that have signed the tokens of tasks. */
  void maintainRoleKeys() {
    repeat(
        "role keys",
        SWEEP_PAUSE,
        logging(
            "the store's keys for the tokens of tasks could not be updated", roleKeys::maintain));
  }

  /** Starts to watch for a restore, and for the cluster's next level. */
  void keepMigrated() {
    Migration migration = new Migration(store.client(), stoppedKept);
    repeat(
        "migration",
        SWEEP_PAUSE,
        logging("the rows could not be migrated", () -> migration.runIfDue(store.latest())));
  }

  private Runnable logging(String problem, Runnable chore) {
    return () -> {
      try {
        chore.run();
      } catch (RuntimeException failure) {
        if (!closed.isDone()) {
          LOG.atWarn().setCause(failure).log("{}; trying again", problem);
        }
      }
    };
  }

  private void repeat(String name, Duration pause, Runnable chore) {
    Host.Worker worker =
        host.start(name, Thread.ofPlatform().daemon().factory(), () -> repeat(pause, chore));
    var _ = closed.thenRun(worker::interrupt);
  }

  private void repeat(Duration pause, Runnable chore) {
    try {
      while (!host.await(closed, pause)) {
        chore.run();
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void republish() {
    try {
      peers.repair();
    } catch (RuntimeException failure) {
      LOG.atWarn().setCause(failure).log("the address of this manager could not be published");
    }
  }

  private void maintainCounters() {
    for (Cluster cluster : store.latest().clusters()) {
      try {
        new CounterRepair(store, cluster.clusterName()).maintain();
      } catch (RuntimeException failure) {
        LOG.atWarn()
            .addKeyValue("cluster", cluster.clusterName())
            .setCause(failure)
            .log("wrong counters could not be corrected; see 'ordinal cluster audit'");
      }
    }
  }

  private void archive(Archiver archiver) {
    try {
      archiver.run();
    } catch (RuntimeException failure) {
      if (!closed.isDone()) {
        LOG.atWarn().setCause(failure).log("stopped tasks could not be archived; trying again");
      }
    }
  }

  /** Every manager does this; deleting a row twice does no harm. */
  private void forget() {
    try {
      int _ =
          store.forget(
              new Moment(host.clock().millis() - stoppedKept.toMillis()), UnrecordedEnds::new);
      AgentKeys.forget(store);
      FeatureRows.sweep(store);
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .setCause(failure)
          .log(
              "stopped tasks, deregistered instances and deleted services could not be removed;"
                  + " next attempt in a minute");
    }
  }

  @Override
  public void close() {
    closed.complete(true);
    schedulers.close();
    peers.close();
    presence.close();
    store.close();
  }
}
