package dev.ordinal.server.config;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.driver.DriverSettings;
import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.server.auth.ShareSettings;
import dev.ordinal.server.net.EventLoops;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a server. The options of the command {@code server} state the allowed
 * ranges.
 *
 * @param node its identity
 * @param addressing its addresses, and those to join through
 * @param consensus the timing, queues and threads of consensus
 * @param etcd null if it does not serve etcd's API
 * @param processors the number of processors that it plans its threads for
 * @param poolMetrics the prefixes whose pools the metrics sum
 */
public record ServerConfig(
    Node node,
    Addressing addressing,
    Consensus consensus,
    MemoryPlan memory,
    ClientLimits clientLimits,
    Tls tls,
    @Nullable EtcdSettings etcd,
    int processors,
    List<String> poolMetrics) {
  private static final int POOL_PREFIXES_MAX = 16;

  /** Throws {@link IllegalArgumentException} if the settings are inconsistent or out of range. */
  public ServerConfig {
    var _ = consensus.settings();
    var _ = consensus.driver(processors);
    poolMetrics = poolMetrics.stream().distinct().toList();
    if (poolMetrics.size() > POOL_PREFIXES_MAX) {
      throw new IllegalArgumentException(
          "pool-metrics takes at most %d prefixes, but has %d"
              .formatted(POOL_PREFIXES_MAX, poolMetrics.size()));
    }
  }

  /** A server without etcd's API, for the processors of this machine. */
  public ServerConfig(
      Node node,
      Addressing addressing,
      Consensus consensus,
      MemoryPlan memory,
      ClientLimits clientLimits,
      Tls tls) {
    this(
        node,
        addressing,
        consensus,
        memory,
        clientLimits,
        tls,
        null,
        Runtime.getRuntime().availableProcessors(),
        List.of());
  }

  /** The same server, which also serves etcd's API. */
  public ServerConfig withEtcd(@Nullable EtcdSettings settings) {
    return new ServerConfig(
        node, addressing, consensus, memory, clientLimits, tls, settings, processors, poolMetrics);
  }

  /** The same server, with the threads of a machine that has {@code count} processors. */
  public ServerConfig withProcessors(int count) {
    return new ServerConfig(
        node, addressing, consensus, memory, clientLimits, tls, etcd, count, poolMetrics);
  }

  /** The same server, whose metrics sum the pools under each of {@code prefixes}. */
  public ServerConfig withPoolMetrics(List<String> prefixes) {
    return new ServerConfig(
        node, addressing, consensus, memory, clientLimits, tls, etcd, processors, prefixes);
  }

  /** The settings of the consensus driver. */
  public DriverSettings driver() {
    return consensus.driver(processors);
  }

  /** The number of event loops for clients. */
  public int clientThreads() {
    return memory.clientThreads(processors);
  }

  /** The shares of identities. With more memory, a replica has more connections to share. */
  public ShareSettings shares() {
    return memory.isLarge()
        ? clientLimits.shares().over(ShareSettings.LARGE)
        : clientLimits.shares();
  }

  /** Whether peers use the event loop of the clients. */
  public boolean sharesEventLoop() {
    return sharesThreads(processors);
  }

  /** On one or two processors, passing work to another thread costs more than it gains. */
  private static boolean sharesThreads(int processors) {
    return processors <= 2;
  }

  /** Starts event loops that dial peers with this source address and TLS. */
  public EventLoops loops(String name, int threads) {
    return new EventLoops(name, threads, addressing.dialFrom(), tls.peers());
  }

  /** Encryption at the ports for clients and metrics, and between peers. */
  public record Tls(Encryption clients, Encryption peers) {
    public static final Tls NONE = new Tls(Encryption.NONE, Encryption.NONE);
  }

  /**
   * The identity that the operator expects. It is checked against the data directory.
   *
   * @param cluster null accepts any cluster
   */
  public record Node(Path dir, int number, @Nullable UUID cluster) {}

  /**
   * The settings of consensus.
   *
   * @param tick the unit of {@code timing}
   * @param queue the limit for commands that wait to be logged
   * @param logBytesMax the log that is kept for lagging members
   * @param rates the rate limits of background work
   * @param threading null lets the number of processors decide
   */
  public record Consensus(
      Duration tick,
      Timing timing,
      Quota queue,
      long logBytesMax,
      Rates rates,
      @Nullable Threading threading) {
    public static final Consensus DEFAULT =
        new Consensus(
            DriverSettings.DEFAULT.tick(),
            Timing.DEFAULT,
            Settings.DEFAULT.queue(),
            Settings.DEFAULT.logBytesMax(),
            Rates.DEFAULT,
            null);

    public Settings settings() {
      Settings base = Settings.DEFAULT;
      return new Settings(
          timing,
          base.commandBytesMax(),
          base.batch(),
          queue,
          base.window(),
          base.recentBytesMax(),
          base.pipeline(),
          base.unappliedBytesMax(),
          logBytesMax);
    }

    private DriverSettings driver(int processors) {
      Threading usual = sharesThreads(processors) ? Threading.PEER_FUSED : Threading.SEPARATE;
      DriverSettings base = DriverSettings.DEFAULT;
      return new DriverSettings(
          tick,
          threading == null ? usual : threading,
          base.messages(),
          base.requests(),
          base.catchUpBytesMax());
    }
  }

  /**
   * Rate limits for background work, in MiB a second.
   *
   * @param snapshotMib for all receivers of snapshots together
   * @param scrubMib for rereading the data files; 0 turns scrubbing off
   */
  public record Rates(long snapshotMib, long scrubMib) {
    /**
     * Snapshots use a small part of a disk's bandwidth. Scrubbing a terabyte takes a day and a
     * half.
     */
    public static final Rates DEFAULT = new Rates(80, 8);
  }

  /**
   * Limits on the load from clients.
   *
   * @param streamCredit transactions in flight on one stream
   * @param readThreads threads for large reads, and reads that had to wait
   * @param readQueueMax reads that may wait for a thread, or for this replica to catch up
   * @param shares those that the operator has set
   */
  public record ClientLimits(
      int streamCredit,
      int readThreads,
      int readQueueMax,
      int subscribersMax,
      ShareSettings shares) {
    public static final ClientLimits DEFAULT =
        new ClientLimits(2048, 2, 1024, 1024, ShareSettings.NONE);
  }
}
