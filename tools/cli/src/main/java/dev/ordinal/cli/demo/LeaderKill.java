package dev.ordinal.cli.demo;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Kills the leader's process when half of the tasks are settled, and starts it again. */
final class LeaderKill implements AutoCloseable {
  private static final long LOOK_MILLIS = 5;

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("leader-kill").factory());

  private final long deadMillis;
  private final Timeline timeline;

  /** The killed replica is started again after {@code downtime}. */
  LeaderKill(Duration downtime, Timeline timeline) {
    this.timeline = timeline;
    this.deadMillis = downtime.toMillis();
  }

  /** Starts a thread that kills the leader once {@code now} is true. */
  void arm(LocalCluster cluster, LeaderWatch leaders, BooleanSupplier now, Consumer<String> say) {
    thread.execute(() -> run(cluster, leaders, now, say));
  }

  /** Waits until the killed replica is restarted; cancels the kill if it has not happened. */
  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
  }

  private void run(
      LocalCluster cluster, LeaderWatch leaders, BooleanSupplier now, Consumer<String> say) {
    try {
      while (!now.getAsBoolean() || leaders.leader() == 0) {
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    } catch (InterruptedException nothingToKill) {
      return;
    }
    int node = leaders.leader();
    ReplicaProcess leader = cluster.replica(node);
    long killed = System.nanoTime();
    timeline.leaderKilled();
    leader.kill();
    say.accept("Half-way, the leader of the store is killed: node %d.".formatted(node));
    try {
      while (leaders.leader() == node && millisSince(killed) < deadMillis) {
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
      if (leaders.leader() != node) {
        say.accept(
            "Node %d leads now. Nothing that was placed is lost.".formatted(leaders.leader()));
      }
      TimeUnit.MILLISECONDS.sleep(Math.max(0, deadMillis - millisSince(killed)));
    } catch (InterruptedException runIsOver) {
      // It is started again at once.
    }
    leader.start();
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
