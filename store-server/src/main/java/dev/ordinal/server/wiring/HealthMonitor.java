package dev.ordinal.server.wiring;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.health.Health;
import dev.ordinal.server.health.Stall;
import dev.ordinal.server.health.StallDetector;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.LiveStreams;
import dev.ordinal.server.rpc.subscribe.FeedThread;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the progress of a replica, and tends its streams. It has a thread of its own and reads
 * only published values, so it keeps running when a disk blocks any other thread.
 */
final class HealthMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
  private static final Duration PERIOD = Duration.ofMillis(200);

  private final StoreReplica replica;
  private final FeedThread feed;
  private final LiveStreams streams;
  private final StallDetector detector;
  private final BusyThreads threads = new BusyThreads();
  private final PollThread thread;
  private long sampledNanos = System.nanoTime();
  private volatile Health health = Health.IDLE;

  HealthMonitor(
      StoreReplica replica,
      FeedThread feed,
      ServerConfig.Consensus consensus,
      Consumer<Throwable> failed) {
    this.replica = replica;
    this.feed = feed;
    this.streams = new LiveStreams(() -> health().stall(), replica.progress()::order);
    Duration consensusRest = consensus.tick().multipliedBy(consensus.timing().electionTicksMin());
    this.detector =
        new StallDetector(
            sample(PERIOD), Collections.max(List.of(consensusRest, FeedThread.REST_MAX)));
    this.thread = new PollThread("health", this::poll, failed);
  }

  /** The last sample. A stall for lack of a leader ends with the election, not the next sample. */
  Health health() {
    Health last = health;
    Stall stall = last.stall();
    return stall != null && stall.lacksLeader() && replica.consensus().leader() != 0
        ? new Health(last.undecided(), last.unapplied(), last.patience(), null)
        : last;
  }

  LiveStreams streams() {
    return streams;
  }

  private Duration poll() {
    long now = System.nanoTime();
    Stall before = health.stall();
    Duration elapsed = Duration.ofNanos(now - sampledNanos);
    health = detector.next(sample(elapsed), elapsed);
    if (detector.isApplying()) {
      replica.noteApplying();
    }
    sampledNanos = now;
    streams.poll(now);
    Stall stall = health.stall();
    if (stall != null && before == null) {
      LOG.info("this replica is stalled, and ends its streams: {}", stall.why());
    } else if (stall == null && before != null) {
      LOG.info("this replica makes progress again");
    }
    return PERIOD;
  }

  private StallDetector.Sample sample(Duration elapsed) {
    ReplicaView view = replica.consensus();
    return new StallDetector.Sample(
        view.role() == ReplicaView.Role.LEADER,
        view.leader(),
        view.length(),
        Math.max(view.decided(), view.heard()),
        replica.progress().slots().value(),
        Map.of(
            "consensus", replica.driving().turns(),
            "feed", feed.turns(),
            "pool feed", feed.pools().turns()),
        threads.working(
            Map.of(
                StallDetector.APPLY,
                replica.applyingThreads(),
                "feed",
                List.of(feed.thread()),
                "pool feed",
                List.of(feed.pools().thread())),
            elapsed));
  }

  @Override
  public void close() {
    thread.close();
  }
}
