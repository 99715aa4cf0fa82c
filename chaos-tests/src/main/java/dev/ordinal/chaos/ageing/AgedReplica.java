package dev.ordinal.chaos.ageing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.wiring.ServerSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One start of a real server, the only member of its store, in this process. Its own timers run as
 * usual; {@link #pass} and {@link #keepUp} do at once what they would do in a much longer time.
 */
final class AgedReplica implements AutoCloseable {
  /** Threads have buffers and files, which must be the same on every machine. */
  private static final int PROCESSORS = 2;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Small, so that even the quiet store truncates its log often. */
  private static final long LOG_BYTES_MAX = 16L << 20;

  private final ServerSupervisor server;
  private final Duration startTime;
  private volatile @Nullable StateStore state;
  private volatile @Nullable Throwable failure;

  /** Starts node 1 on its formatted directory, and waits until it decides commands. */
  AgedReplica(Path dir) {
    Stores watched =
        new Stores() {
          @Override
          public StateStore state(StateStore opened) {
            state = opened;
            return opened;
          }
        };
    long began = System.nanoTime();
    server = ServerSupervisor.start(config(dir), watched, (_, cause) -> halted(cause));
    startTime = Duration.ofNanos(System.nanoTime() - began);
    await("the replica to lead")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .ignoreException(CompletionException.class)
        .untilAsserted(() -> decide(new Command.KeepAlive(List.of(), List.of())));
  }

  private void halted(Throwable cause) {
    failure = cause;
  }

  private static ServerConfig config(Path dir) {
    ServerConfig.Consensus usual = ServerConfig.Consensus.DEFAULT;
    return new ServerConfig(
            new ServerConfig.Node(dir, 1, null),
            Addressing.asConfigured(new Addressing.Metrics.Nowhere()),
            new ServerConfig.Consensus(
                usual.tick(),
                usual.timing(),
                usual.queue(),
                LOG_BYTES_MAX,
                usual.rates(),
                usual.threading()),
            MemoryPlan.of(Profile.SMALL),
            ServerConfig.ClientLimits.DEFAULT,
            ServerConfig.Tls.NONE)
        .withProcessors(PROCESSORS);
  }

  /** How long it took to open its disk and its ports. */
  Duration startTime() {
    return startTime;
  }

  Head head() {
    return replica().journal().head();
  }

  Outcome decide(Command command) {
    return decideAll(List.of(command)).getFirst();
  }

  /** Puts the commands into the log, in this order, and waits for their outcomes. */
  List<Outcome> decideAll(List<Command> commands) {
    if (failure != null) {
      throw new IllegalStateException("the replica has halted", failure);
    }
    List<CompletableFuture<Outcome>> outcomes = commands.stream().map(this::propose).toList();
    return outcomes.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<Outcome> propose(Command command) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    server
        .server()
        .api()
        .submitInternal(
            command,
            outcome::complete,
            refusal ->
                outcome.completeExceptionally(new IllegalStateException("refused: " + refusal)));
    return outcome.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Moves replicated time on. A tick does not count if one of the leader's own comes first. */
  void pass(Duration time) {
    Clock clock = head().clock();
    long goal = clock.millis() + time.toMillis();
    while (clock.millis() < goal) {
      var _ = decide(new Command.Tick(clock.mark(), goal - clock.millis(), 0));
      clock = head().clock();
    }
  }

  /** Moves the floor, collects the past and flushes, each as far as the replica's rules say. */
  void keepUp() {
    Journal journal = replica().journal();
    journal
        .wantedFloor()
        .ifPresent(floor -> decide(new Command.Retain(new RetentionChange.MoveFloor(floor))));
    Head head = journal.head();
    long through = head.retention().dispensable(head.horizon().order(), Long.MAX_VALUE, 0);
    var _ = Objects.requireNonNull(state).collect(through);
    var _ = journal.flush();
  }

  private StoreReplica replica() {
    return server.server().replica();
  }

  @Override
  public void close() {
    server.close();
  }
}
