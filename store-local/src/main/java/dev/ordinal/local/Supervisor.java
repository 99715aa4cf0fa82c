package dev.ordinal.local;

import dev.ordinal.common.Backoff;
import dev.ordinal.common.Printable;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Restarts replicas that exit, with exponential backoff. Replicas are crash-only, so they need a
 * supervisor.
 */
public final class Supervisor implements AutoCloseable {
  private static final Duration PAUSE_MIN = Duration.ofMillis(250);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** A process that lived this long is not crash-looping, so the backoff is reset. */
  private static final Duration HEALTHY = Duration.ofSeconds(30);

  /** Wrong arguments; a directory that is unformatted, another's, newer or damaged. */
  private static final Set<Integer> NEEDS_A_PERSON = Set.of(2, 10, 11, 12, 13, 15, 17);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("supervisor").factory());
  private final Consumer<String> say;

  /** {@code say} gets a message for each exit and each restart. */
  public Supervisor(Consumer<String> say) {
    // The messages contain paths from the user.
    this.say = line -> say.accept(Printable.line(line));
  }

  /** Supervises a running replica, until it is stopped or killed through its own methods. */
  public void watch(ReplicaProcess replica) {
    watch(replica, new Backoff(PAUSE_MIN, PAUSE_MAX));
  }

  /** Stops supervising, and leaves the replicas running. */
  @Override
  public void close() {
    thread.shutdownNow();
  }

  private void watch(ReplicaProcess replica, Backoff backoff) {
    long startedNanos = System.nanoTime();
    var _ = replica.onExit().thenAccept(code -> ended(replica, code, startedNanos, backoff));
  }

  private void ended(ReplicaProcess replica, int code, long startedNanos, Backoff backoff) {
    if (thread.isShutdown() || !replica.isWanted()) {
      return;
    }
    if (NEEDS_A_PERSON.contains(code)) {
      say.accept(
          "replica %d ended with exit code %d, which a restart cannot fix: see %s"
              .formatted(replica.node(), code, replica.output()));
      return;
    }
    if (System.nanoTime() - startedNanos > HEALTHY.toNanos()) {
      backoff.reset();
    }
    Duration pause = backoff.next();
    say.accept(
        "replica %d ended with exit code %d, starts again in %d ms; its log: %s"
            .formatted(replica.node(), code, pause.toMillis(), replica.output()));
    var _ =
        thread.schedule(() -> restart(replica, backoff), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void restart(ReplicaProcess replica, Backoff backoff) {
    if (replica.startAgain()) {
      say.accept("replica %d started, pid %d".formatted(replica.node(), replica.pid()));
      watch(replica, backoff);
    }
  }
}
