package dev.ordinal.server.wiring;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs replicas in a process that belongs to another program. A fatal error stops its replica, and
 * the process goes on. Safe for use by several threads.
 */
public final class InProcessReplicas implements AutoCloseable {
  /** A pause of the shared process must not cause an election. */
  private static final Timing CALM = new Timing(5, 80, 120, 10, 0);

  /** A single replica has no rival, so its first election may come sooner. */
  private static final Timing ALONE = new Timing(5, 11, 120, 10, 0);

  private static final Duration ELECTION_MAX = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(2);

  private final Map<Integer, Run> runs = new TreeMap<>();
  private final AtomicReference<@Nullable Failure> firstFailure = new AtomicReference<>();
  private boolean closed;

  /** One start of a replica. */
  private record Run(ServerSupervisor supervisor, AtomicBoolean halted) {}

  private record Failure(int node, Throwable cause) {}

  /** Returns the settings for one of {@code replicas} small replicas that share a process. */
  public static ServerConfig config(ServerConfig.Node node, Addressing addressing, int replicas) {
    ServerConfig.Consensus usual = ServerConfig.Consensus.DEFAULT;
    return new ServerConfig(
        node,
        addressing,
        new ServerConfig.Consensus(
            usual.tick(),
            replicas == 1 ? ALONE : CALM,
            usual.queue(),
            usual.logBytesMax(),
            usual.rates(),
            usual.threading()),
        MemoryPlan.of(Profile.SMALL),
        ServerConfig.ClientLimits.DEFAULT,
        ServerConfig.Tls.NONE);
  }

  /** Starts a replica on a formatted directory. */
  public synchronized void start(ServerConfig config, Stores stores) {
    requireOpen();
    int node = config.node().number();
    if (runs.containsKey(node)) {
      throw new IllegalStateException("replica %d is running already".formatted(node));
    }
    AtomicBoolean halted = new AtomicBoolean();
    ServerSupervisor supervisor =
        ServerSupervisor.start(config, stores, (_, cause) -> halt(node, halted, cause));
    runs.put(node, new Run(supervisor, halted));
  }

  /** Uses a new thread, because closing the server joins the one that failed. */
  private void halt(int node, AtomicBoolean halted, Throwable cause) {
    firstFailure.compareAndSet(null, new Failure(node, cause));
    if (halted.compareAndSet(false, true)) {
      Thread.ofPlatform().name("halt").daemon().start(() -> stopIfHalted(node));
    }
  }

  private synchronized void stopIfHalted(int node) {
    if (runs.containsKey(node) && run(node).halted().get()) {
      stop(node);
    }
  }

  /** Stops a replica gracefully. An interrupt must not close RocksDB under a running thread. */
  public synchronized void stop(int node) {
    ServerSupervisor supervisor = run(node).supervisor();
    runs.remove(node);
    Uninterruptibles.joinUninterruptibly(
        Thread.ofPlatform().name("stop").daemon().start(supervisor::close));
  }

  /** Returns the server of a running replica. */
  public synchronized StoreServer server(int node) {
    return run(node).supervisor().server();
  }

  private Run run(int node) {
    Run run = runs.get(node);
    if (run == null) {
      throw new IllegalStateException(
          "replica %d is not running; these are: %s".formatted(node, runs.keySet()));
    }
    return run;
  }

  /** Returns the numbers of the running replicas, in ascending order. */
  public synchronized List<Integer> running() {
    return List.copyOf(runs.keySet());
  }

  /** Waits until all running replicas agree on a leader, and returns its number. */
  public int awaitLeader() {
    return awaitLeaderThat(_ -> true);
  }

  /** Waits until there is a leader, and it has enabled all features of this version. */
  public void awaitFeatures() {
    int _ =
        awaitLeaderThat(leader ->
            server(leader).replica().journal().head().settings().level() == FeatureLevel.NEWEST);
  }

  private int awaitLeaderThat(IntPredicate isReady) {
    long began = System.nanoTime();
    while (System.nanoTime() - began < ELECTION_MAX.toNanos()) {
      requireHealthy();
      int leader = agreedLeader();
      if (leader != 0 && isReady.test(leader)) {
        return leader;
      }
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("the wait for a leader was interrupted", e);
      }
    }
    throw new IllegalStateException(
        "the replicas %s have no leader after %d s; their log says why"
            .formatted(running(), ELECTION_MAX.toSeconds()));
  }

  /** Returns 0 if there is none. */
  private synchronized int agreedLeader() {
    requireOpen();
    List<Integer> named =
        runs.keySet().stream().map(node -> view(node).leader()).distinct().toList();
    int leader = named.size() == 1 ? named.getFirst() : 0;
    return runs.containsKey(leader) && view(leader).role() == ReplicaView.Role.LEADER ? leader : 0;
  }

  private ReplicaView view(int node) {
    return server(node).replica().consensus();
  }

  /** Waits for a leader, and returns the number of another running replica. */
  public int awaitFollower() {
    int leader = awaitLeader();
    return running().stream()
        .filter(node -> node != leader)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("only the leader is running"));
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
  }

  /** Throws {@link IllegalStateException} if a replica has had a fatal error. */
  public void requireHealthy() {
    if (firstFailure.get() instanceof Failure(int node, Throwable cause)) {
      throw new IllegalStateException(
          "replica %d stopped after a fatal error: %s".formatted(node, cause), cause);
    }
  }

  /** Stops all replicas, and then throws like {@link #requireHealthy}. */
  @Override
  public synchronized void close() {
    closed = true;
    running().forEach(this::stop);
    requireHealthy();
  }
}
