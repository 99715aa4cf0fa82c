package dev.ordinal.server;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.consensus.driver.Halt;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.config.JvmMemory;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.config.ServerConfig.Driving;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.LastAddresses;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.server.wiring.ServerSupervisor;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.time.Duration;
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

  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  private final Stores stores;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Mixin private EncryptionOptions encryption = new EncryptionOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Properties whose keys are these options without dashes; options win.")
  private @Nullable String config;

  @Option(
      names = "--address",
      paramLabel = "PEER/CLIENT",
      description =
          "Where others find it: host:port for its peers, / and host:port for clients. What"
              + " the members decided, unless given.")
  private @Nullable String address;

  @Option(
      names = "--join",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "Some members' addresses for peers; for a node that knows none.")
  private List<String> join = List.of();

  @Option(
      names = "--listen-peers",
      paramLabel = "HOST:PORT",
      description = "Where to listen for peers, if that is not its address.")
  private @Nullable String listenPeers;

  @Option(
      names = "--listen-clients",
      paramLabel = "HOST:PORT",
      description = "Where to listen for clients, if that is not its address.")
  private @Nullable String listenClients;

  @Option(
      names = "--listen-metrics",
      paramLabel = "HOST:PORT|off",
      description = "Where to answer /metrics, /health and /ready; 200 ports above the clients.")
  private @Nullable String listenMetrics;

  @Option(
      names = "--dial-from",
      paramLabel = "HOST",
      description = "The local address that connections to peers leave from, if it matters.")
  private @Nullable String dialFrom;

  @Within(min = 1)
  @Option(names = "--tick-millis", paramLabel = "MILLIS", description = "The unit of time.")
  private int tickMillis = (int) Driving.DEFAULT.tick().toMillis();

  @Within(min = 1)
  @Option(names = "--heartbeat-ticks", paramLabel = "TICKS", description = "Between heartbeats.")
  private int heartbeatTicks = Timing.DEFAULT.heartbeatTicks();

  @Within(min = 3)
  @Option(
      names = "--election-ticks-min",
      paramLabel = "TICKS",
      description = "Silence after which a leader counts as lost.")
  private int electionTicksMin = Timing.DEFAULT.electionTicksMin();

  @Within(min = 4)
  @Option(
      names = "--election-ticks-max",
      paramLabel = "TICKS",
      description = "The longest silence before a follower campaigns.")
  private int electionTicksMax = Timing.DEFAULT.electionTicksMax();

  @Within(min = 1)
  @Option(
      names = "--retry-ticks",
      paramLabel = "TICKS",
      description = "Before an unanswered request to a peer is repeated.")
  private int retryTicks = Timing.DEFAULT.retryTicks();

  @Option(
      names = "--leader-lease",
      description =
          "A leader that a majority just heard answers reads without asking again. Needs"
              + " clocks that are at most 10 %% fast or slow, and the option on a majority of"
              + " members.")
  private boolean leaderLease;

  @Option(
      names = "--threads",
      paramLabel = "MODE",
      description = "${COMPLETION-CANDIDATES}; fused by default on one or two cores.")
  private @Nullable Threading threads;

  @Within(min = 1)
  @Option(
      names = "--queue-commands-max",
      paramLabel = "N",
      description = "Commands that may wait to be logged.")
  private int queueCommandsMax = Driving.DEFAULT.queue().countMax();

  @Within(min = 1)
  @Option(
      names = "--queue-bytes-max",
      paramLabel = "BYTES",
      description = "Bytes of the commands that may wait to be logged.")
  private long queueBytesMax = Driving.DEFAULT.queue().bytesMax();

  @Within(min = 1)
  @Option(
      names = "--log-bytes-max",
      paramLabel = "BYTES",
      description = "Log kept for members that are behind; further behind, they get a snapshot.")
  private long logBytesMax = Driving.DEFAULT.logBytesMax();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--snapshot-rate",
      paramLabel = "MIB",
      description = "MiB a second for members that fetch a snapshot here.")
  private long snapshotRate = ServerConfig.Rates.DEFAULT.snapshotMib();

  @Within(min = 0, max = 65_536)
  @Option(
      names = "--scrub-rate",
      paramLabel = "MIB",
      description = "MiB a second of own files that are read again, to find damage; 0: none.")
  private long scrubRate = ServerConfig.Rates.DEFAULT.scrubMib();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--stream-credit",
      paramLabel = "N",
      description = "Transactions that may be unanswered on one stream.")
  private int streamCredit = ServerConfig.ClientLimits.DEFAULT.streamCredit();

  @Within(min = 1, max = 64)
  @Option(
      names = "--read-threads",
      paramLabel = "N",
      description = "For long reads, and for those that had to wait.")
  private int readThreads = ServerConfig.ClientLimits.DEFAULT.readThreads();

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--read-queue-max",
      paramLabel = "N",
      description = "Reads that may wait at a time, for a thread or for what they are to see.")
  private int readQueueMax = ServerConfig.ClientLimits.DEFAULT.readQueueMax();

  @Within(min = 1, max = 65_536)
  @Option(names = "--subscribers-max", paramLabel = "N", description = "Subscriptions at a time.")
  private int subscribersMax = ServerConfig.ClientLimits.DEFAULT.subscribersMax();

  /** {@code stores}: how log and state are reached. */
  ServerCommand(Stores stores) {
    this.stores = stores;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (config != null) {
      LOG.info("configured by {}", config);
    }
    ServerConfig given = config();
    JvmMemory memory = JvmMemory.ofThisProcess();
    // The horizon is that of the directory, whatever the option says.
    memory.require(formattedProfile());
    memory.require(given.profile());
    ServerSupervisor server = ServerSupervisor.start(given, stores, ServerCommand::halt);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "stop"));
    Thread.sleep(Long.MAX_VALUE);
    return ServerExit.OK.code();
  }

  private static void stop(ServerSupervisor server) {
    server.close();
    LOG.info("stopped");
    Runtime.getRuntime().halt(ServerExit.OK.code());
  }

  /** No shutdown hook may write any more. */
  private static void halt(Halt.Reason reason, Throwable failure) {
    Runtime.getRuntime().halt(ServerExit.of(failure).code());
  }

  ServerConfig config() {
    try {
      return new ServerConfig(
          cluster.node(),
          place(),
          driving(),
          isGiven("--profile") ? cluster.profile() : formattedProfile(),
          new ServerConfig.ClientLimits(streamCredit, readThreads, readQueueMax, subscribersMax),
          encryption.read());
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(e.getMessage());
    }
  }

  private boolean isGiven(String option) {
    return FileDefaults.isGiven(Objects.requireNonNull(spec), option);
  }

  /** Opening a directory without a profile explains what is wrong with it. */
  private Profile formattedProfile() {
    Path dir = cluster.node().dir();
    return Formatting.hasProfile(dir) ? Formatting.profile(dir) : cluster.profile();
  }

  /** Where a server with these options listens. */
  Addressing.Doors doors() {
    ServerConfig.Node node = cluster.node();
    try {
      return place().doors(LastAddresses.remembered(node.dir()).byNode().get(node.number()));
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(e.getMessage());
    }
  }

  private Addressing place() {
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

  private Driving driving() {
    Duration tick = Duration.ofMillis(tickMillis);
    Timing timing = new Timing(heartbeatTicks, electionTicksMin, electionTicksMax, retryTicks, 0);
    return new Driving(
        tick,
        leaderLease ? timing.withLeases(TimeUnit.MILLISECONDS.toMicros(tickMillis)) : timing,
        new Quota(queueCommandsMax, queueBytesMax),
        logBytesMax,
        new ServerConfig.Rates(snapshotRate, scrubRate),
        threads == null ? Driving.DEFAULT.threading() : threads);
  }
}
