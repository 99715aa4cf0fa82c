package dev.ordinal.server;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.consensus.driver.Halt;
import dev.ordinal.server.auth.ShareSettings;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.config.JvmMemory;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.config.ServerConfig.Consensus;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.LastAddresses;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.memory.ElasticHeap;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.server.wiring.ServerSupervisor;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs one replica until it is told to stop. */
@Command(
    name = ServerCommand.NAME,
    description = "Runs one replica on a formatted data directory.",
    mixinStandardHelpOptions = true,
    showDefaultValues = true)
final class ServerCommand implements Callable<Integer> {
  static final String NAME = "server";
  private static final String OFF = "off";

  /** The launcher sets it to the default of {@code --memory}, for which it has sized the JVM. */
  private static final String SHARE_PROPERTY = "ordinal.memory.mib";

  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  private final Stores stores;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Mixin private EncryptionOptions encryption = new EncryptionOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "A properties file whose keys are these options without the leading dashes."
              + " The command line overrides it.")
  private @Nullable String config;

  @Within(min = 1)
  @Option(
      names = "--memory",
      paramLabel = "MIB",
      converter = Grammar.LongMebibytes.class,
      description =
          "The most memory that the replica takes, such as 512m or 8g. By default, a"
              + " quarter of the machine or half of the container, whichever is less; with"
              + " --profile, the profile's size.")
  private @Nullable Long memory;

  @Option(
      names = "--address",
      paramLabel = "PEER/CLIENT",
      description =
          "The advertised addresses: HOST:PORT for peers, a slash, and HOST:PORT for"
              + " clients. By default, the addresses in the cluster's member list.")
  private @Nullable String address;

  @Option(
      names = "--join",
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "The peer addresses of some members. A joining node uses them to discover the"
              + " cluster.")
  private List<String> join = List.of();

  @Option(
      names = "--listen-peers",
      paramLabel = "HOST:PORT",
      description = "The address to listen on for peers. By default, the advertised one.")
  private @Nullable String listenPeers;

  @Option(
      names = "--listen-clients",
      paramLabel = "HOST:PORT",
      description = "The address to listen on for clients. By default, the advertised one.")
  private @Nullable String listenClients;

  @Option(
      names = "--listen-metrics",
      paramLabel = "HOST:PORT|off",
      description =
          "The address that serves /metrics, /health and /ready, or off. By default,"
              + " the client port plus 200.")
  private @Nullable String listenMetrics;

  @Option(
      names = "--pool-metrics",
      paramLabel = "PREFIX",
      split = ",",
      description =
          "Up to 16 prefixes. The metrics show the total use, reservations and capacity of the"
              + " resource pools under each. With a final *, as in quota/*, they show every pool"
              + " by itself. An empty list turns these metrics off.")
  private List<String> poolMetrics = List.of();

  @Mixin private EtcdOptions etcd = new EtcdOptions();

  @Option(
      names = "--dial-from",
      paramLabel = "HOST",
      description = "The source address of connections to peers. By default, the system chooses.")
  private @Nullable String dialFrom;

  @Within(min = 1)
  @Option(
      names = "--tick-millis",
      paramLabel = "MILLIS",
      converter = Grammar.Millis.class,
      description =
          "The length of a tick, the unit of the heartbeat, election and retry times."
              + " Use the same times on all members.")
  private int tickMillis = (int) Consensus.DEFAULT.tick().toMillis();

  @Within(min = 1)
  @Option(
      names = "--heartbeat-ticks",
      paramLabel = "TICKS",
      description = "The interval between the leader's heartbeats.")
  private int heartbeatTicks = Timing.DEFAULT.heartbeatTicks();

  @Within(min = 3)
  @Option(
      names = "--election-ticks-min",
      paramLabel = "TICKS",
      description =
          "The shortest election timeout. A follower that hears no leader starts an"
              + " election after a random time between the shortest and the longest timeout.")
  private int electionTicksMin = Timing.DEFAULT.electionTicksMin();

  @Within(min = 4)
  @Option(
      names = "--election-ticks-max",
      paramLabel = "TICKS",
      description = "The longest election timeout.")
  private int electionTicksMax = Timing.DEFAULT.electionTicksMax();

  @Within(min = 1)
  @Option(
      names = "--retry-ticks",
      paramLabel = "TICKS",
      description = "The time after which an unanswered request to a peer is sent again.")
  private int retryTicks = Timing.DEFAULT.retryTicks();

  @Option(
      names = "--leader-lease",
      description =
          "The leader serves linearizable reads under a lease, without a round trip to"
              + " the followers. It needs this option on a majority of members, and clocks"
              + " that drift by at most 10 %%.")
  private boolean leaderLease;

  @Option(
      names = "--threads",
      paramLabel = "MODE",
      description =
          "The threading model. With peer_fused, one thread serves connections, runs"
              + " consensus and applies small entries; it is the default on one or two cores."
              + " With separate, the default elsewhere, each has its own thread. The values"
              + " apply_fused, log_fused and fused mean separate.")
  private @Nullable Threading threads;

  @Within(min = 1)
  @Option(
      names = "--queue-commands-max",
      paramLabel = "N",
      description =
          "The most commands that may queue at the leader. More are refused with OVERLOADED.")
  private int queueCommandsMax = Consensus.DEFAULT.queue().countMax();

  @Within(min = 1)
  @Option(
      names = "--queue-bytes-max",
      paramLabel = "BYTES",
      converter = Grammar.LongBytes.class,
      description =
          "The most bytes of commands that may queue at the leader. More are refused"
              + " with OVERLOADED.")
  private long queueBytesMax = Consensus.DEFAULT.queue().bytesMax();

  @Within(min = 1)
  @Option(
      names = "--log-bytes-max",
      paramLabel = "BYTES",
      converter = Grammar.LongBytes.class,
      description =
          "The most log that is kept for lagging members, capped at an eighth of the"
              + " disk. A member that lags further gets a snapshot.")
  private long logBytesMax = Consensus.DEFAULT.logBytesMax();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--snapshot-rate",
      paramLabel = "MIB",
      converter = Grammar.LongMebibytes.class,
      description =
          "The rate limit for sending snapshots, in MiB a second for all receivers together.")
  private long snapshotRate = ServerConfig.Rates.DEFAULT.snapshotMib();

  @Within(min = 0, max = 65_536)
  @Option(
      names = "--scrub-rate",
      paramLabel = "MIB",
      converter = Grammar.LongMebibytes.class,
      description =
          "The rate of scrubbing, which rereads the data files to detect corruption, in"
              + " MiB a second. 0 turns it off.")
  private long scrubRate = ServerConfig.Rates.DEFAULT.scrubMib();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--stream-credit",
      paramLabel = "N",
      description = "The most transactions that may be in flight on one commit stream.")
  private int streamCredit = ServerConfig.ClientLimits.DEFAULT.streamCredit();

  @Within(min = 1, max = 64)
  @Option(
      names = "--read-threads",
      paramLabel = "N",
      description = "The number of threads for large reads, and for reads that had to wait.")
  private int readThreads = ServerConfig.ClientLimits.DEFAULT.readThreads();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--read-queue-max",
      paramLabel = "N",
      description =
          "The most reads that may wait for a thread or for this replica to catch up."
              + " More are refused with OVERLOADED.")
  private int readQueueMax = ServerConfig.ClientLimits.DEFAULT.readQueueMax();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--subscribers-max",
      paramLabel = "N",
      description = "The most concurrent subscriptions on this replica.")
  private int subscribersMax = ServerConfig.ClientLimits.DEFAULT.subscribersMax();

  @Option(
      names = "--share",
      paramLabel = "[IDENTITY:]KIND=N",
      split = ",",
      description =
          "How much one identity may hold under access control, such as watches=50000."
              + " Without an identity, it applies to each. Use the same shares on all members.")
  private List<String> shares = List.of();

  /** {@code stores} lets tests wrap the log and the state. */
  ServerCommand(Stores stores) {
    this.stores = stores;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (config != null) {
      LOG.info("configured by {}", config);
    }
    // Under TLS 1.2, a caller could otherwise repeat the costly handshake without end.
    System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    JvmMemory jvm = JvmMemory.ofThisProcess();
    ServerConfig given = config(jvm);
    LOG.info("plans for {} MiB of memory", given.memory().totalMib());
    jvm.excess(given.memory()).ifPresent(LOG::warn);
    ElasticHeap.start(given.memory().heapMib() << 20);
    ServerSupervisor server = ServerSupervisor.start(given, stores, ServerCommand::halt);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "stop"));
    Thread.sleep(Long.MAX_VALUE);
    return ServerExit.OK.code();
  }

  private static void stop(ServerSupervisor server) {
    server.retire();
    LOG.info("stopped");
    Runtime.getRuntime().halt(ServerMain.afterLastLine(ServerExit.OK.code()));
  }

  /** Exits without running shutdown hooks, which must not write after a failure. */
  private static void halt(Halt.Reason reason, Throwable failure) {
    Runtime.getRuntime().halt(ServerMain.afterLastLine(ServerExit.of(failure).code()));
  }

  ServerConfig config(JvmMemory jvm) {
    try {
      ServerConfig.Tls tls = encryption.read();
      return new ServerConfig(
              cluster.node(),
              addressing(),
              consensus(),
              memory(jvm),
              new ServerConfig.ClientLimits(
                  streamCredit,
                  readThreads,
                  readQueueMax,
                  subscribersMax,
                  ShareSettings.parse(shares)),
              tls)
          .withPoolMetrics(
              poolMetrics.stream().map(String::strip).filter(each -> !each.isEmpty()).toList())
          .withEtcd(etcd.read(tls.clients()));
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(e.getMessage());
    }
  }

  private boolean isGiven(String option) {
    return FileDefaults.isGiven(Objects.requireNonNull(spec), option);
  }

  private MemoryPlan memory(JvmMemory jvm) {
    // The directory's profile fixes the conflict window, whatever the option says.
    Profile profile = Collections.max(List.of(cluster.profile(), formattedProfile()));
    long shareMib = isGiven("--profile") ? 0 : Long.getLong(SHARE_PROPERTY, 0);
    return jvm.plan(profile, memory, shareMib);
  }

  /** Opening a directory without a profile explains what is wrong with it. */
  private Profile formattedProfile() {
    Path dir = cluster.node().dir();
    return Formatting.hasProfile(dir) ? Formatting.profile(dir) : cluster.profile();
  }

  /** Where a server with these options listens. */
  Addressing.Endpoints endpoints() {
    ServerConfig.Node node = cluster.node();
    try {
      return addressing()
          .endpoints(LastAddresses.remembered(node.dir()).byNode().get(node.number()));
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(e.getMessage());
    }
  }

  private Addressing addressing() {
    return new Addressing(
        address == null ? null : NodeAddress.parse(address),
        listenPeers == null ? null : HostPort.parse(listenPeers),
        listenClients == null ? null : HostPort.parse(listenClients),
        metrics(),
        join.stream().map(HostPort::parse).map(HostPort::requireDiallable).toList(),
        dialFrom == null ? null : new HostPort(dialFrom, 0));
  }

  private Addressing.Metrics metrics() {
    if (listenMetrics == null) {
      return new Addressing.Metrics.BesideClients();
    }
    return listenMetrics.equals(OFF)
        ? new Addressing.Metrics.Nowhere()
        : new Addressing.Metrics.At(HostPort.parse(listenMetrics));
  }

  private Consensus consensus() {
    Duration tick = Duration.ofMillis(tickMillis);
    Timing timing = new Timing(heartbeatTicks, electionTicksMin, electionTicksMax, retryTicks, 0);
    return new Consensus(
        tick,
        leaderLease ? timing.withLeases(TimeUnit.MILLISECONDS.toMicros(tickMillis)) : timing,
        new Quota(queueCommandsMax, queueBytesMax),
        logBytesMax,
        new ServerConfig.Rates(snapshotRate, scrubRate),
        threads);
  }
}
