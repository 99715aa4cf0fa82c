package dev.ordinal.server.config;

import dev.ordinal.client.tls.Encryption;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.driver.DriverSettings;
import dev.ordinal.server.net.EventLoops;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All that a server is told when it starts.
 *
 * @param node who it is
 * @param place where it is, and where others are
 * @param driving time and threads of consensus
 */
public record ServerConfig(
    Node node,
    Addressing place,
    Driving driving,
    Profile profile,
    ClientLimits clientLimits,
    Tls tls) {
  /** Throws {@link IllegalArgumentException} if some of it makes no sense. */
  public ServerConfig {
    var _ = driving.settings();
    var _ = driving.driver();
  }

  /** Starts threads for sockets, which dial peers as this says. */
  public EventLoops loops(String name, int threads) {
    return new EventLoops(name, threads, place.dialFrom(), tls.peers());
  }

  /** Encryption at the ports for clients and metrics, and between peers. */
  public record Tls(Encryption clients, Encryption peers) {
    public static final Tls NONE = new Tls(Encryption.NONE, Encryption.NONE);
  }

  /**
   * Who a server is, as the operator believes; the data directory has the last word.
   *
   * @param cluster null: whatever the directory belongs to
   */
  public record Node(Path dir, int number, @Nullable UUID cluster) {}

  /**
   * How consensus runs.
   *
   * @param tick the unit of {@code timing}
   * @param queue what may wait to be logged
   * @param logBytesMax what of the log is kept for members that are behind
   * @param rates of the work beside it
   */
  public record Driving(
      Duration tick,
      Timing timing,
      Quota queue,
      long logBytesMax,
      Rates rates,
      DriverSettings.Threading threading) {
    public static final Driving DEFAULT =
        new Driving(
            DriverSettings.DEFAULT.tick(),
            Timing.DEFAULT,
            Settings.DEFAULT.queue(),
            Settings.DEFAULT.logBytesMax(),
            Rates.DEFAULT,
            DriverSettings.DEFAULT.threading());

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

    public DriverSettings driver() {
      DriverSettings base = DriverSettings.DEFAULT;
      return new DriverSettings(
          tick, threading, base.messages(), base.requests(), base.catchUpBytesMax());
    }
  }

  /**
   * What work in the background may take of disk and network, in MiB a second.
   *
   * @param snapshotMib for all receivers of snapshots together
   * @param scrubMib of own files that are read again; 0: none
   */
  public record Rates(long snapshotMib, long scrubMib) {
    /**
     * Snapshots: above what a new replica should get at least, and little beside what a disk gives.
     * Scrubbing: a terabyte takes a day and a half.
     */
    public static final Rates DEFAULT = new Rates(80, 8);
  }

  /**
   * What clients may take.
   *
   * @param streamCredit transactions unanswered on one stream
   * @param readThreads for big and linearizable reads
   * @param readQueueMax reads under way, whether they wait for one of them or for what they are to
   *     see
   */
  public record ClientLimits(
      int streamCredit, int readThreads, int readQueueMax, int subscribersMax) {
    public static final ClientLimits DEFAULT = new ClientLimits(2048, 2, 1024, 1024);
  }
}
