package dev.ordinal.cli.demo;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.OrderId;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Kills the leader's process once, and starts it again. */
final class LeaderKill implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(5);
  private static final Duration FIRST_LEADER_MAX = Duration.ofSeconds(10);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("leader-kill").factory());

  private final LocalCluster cluster;
  private final LeaderWatch leaders;
  private final Timeline timeline;
  private final Consumer<String> say;
  private final CountDownLatch runIsOver = new CountDownLatch(1);
  private boolean isKilled;

  LeaderKill(LocalCluster cluster, LeaderWatch leaders, Timeline timeline, Consumer<String> say) {
    this.cluster = cluster;
    this.leaders = leaders;
    this.timeline = timeline;
    this.say = say;
  }

  /**
   * Returns a listener that kills the leader after the first task for which {@code isDue} is true.
   * The schedulers wait for the kill, because they might otherwise finish before it.
   *
   * @param downtime the replica is started again after this time, or at the end of the run
   */
  SchedulerListener when(BooleanSupplier isDue, Duration downtime) {
    return new SchedulerListener() {
      @Override
      public void onPlaced(Placement placement, OrderId order) {
        killIf(isDue, downtime);
      }

      @Override
      public void onUnplaced(PendingTask task) {
        killIf(isDue, downtime);
      }
    };
  }

  /** Waits until the killed replica is started again. */
  @Override
  public void close() {
    runIsOver.countDown();
    thread.close();
  }

  private synchronized void killIf(BooleanSupplier isDue, Duration downtime) {
    if (isKilled || !isDue.getAsBoolean() || !awaitLeaderOtherThan(0, FIRST_LEADER_MAX)) {
      return;
    }
    isKilled = true;
    ReplicaProcess leader = cluster.replica(leaders.leader());
    timeline.leaderKilled();
    leader.kill();
    say.accept("Half-way, the leader of the store is killed: replica %d.".formatted(leader.node()));
    thread.execute(() -> restart(leader, downtime));
  }

  private void restart(ReplicaProcess killed, Duration downtime) {
    long since = System.nanoTime();
    if (awaitLeaderOtherThan(killed.node(), downtime)) {
      say.accept(
          "Replica %d leads now. Nothing that was placed is lost.".formatted(leaders.leader()));
    }
    boolean _ =
        Uninterruptibles.awaitUninterruptibly(
            runIsOver, downtime.minusNanos(System.nanoTime() - since));
    killed.start();
  }

  private boolean awaitLeaderOtherThan(int node, Duration timeout) {
    long since = System.nanoTime();
    while (leaders.leader() == node && System.nanoTime() - since < timeout.toNanos()) {
      Uninterruptibles.sleepUninterruptibly(LOOK);
    }
    return leaders.leader() != node;
  }
}
