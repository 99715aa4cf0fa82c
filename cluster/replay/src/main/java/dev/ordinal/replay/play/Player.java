package dev.ordinal.replay.play;

import com.google.common.base.Throwables;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Plays a trace, each time on a new simulated cluster.
 *
 * @param progress gets a line whenever a task starts
 */
public record Player(Trace trace, Conditions conditions, long seed, Consumer<String> progress) {
  /** The name of the scheduler that starts the pinned tasks. */
  public static final String PINNED = "pinned";

  /**
   * Plays one run.
   *
   * @param contenders with distinct names. They get the tasks in turn
   * @throws IllegalArgumentException if one of them fails
   */
  public RunHistory play(String name, List<Contender> contenders) {
    // The simulation switches threads at each wait, which is cheapest among virtual ones.
    try {
      return CompletableFuture.supplyAsync(
              () -> playHere(name, contenders), Thread::startVirtualThread)
          .join();
    } catch (CompletionException failure) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(failure.getCause()));
      throw failure;
    }
  }

  private RunHistory playHere(String name, List<Contender> contenders) {
    try (SimulatedCluster cluster =
        SimulatedCluster.builder().seed(seed).shippedSchedulers(false).audit(false).start()) {
      // The test kit's own audit would miss the containers, which a replay does not run.
      RunAudit audit = conditions.hasFaults() ? new RunAudit(cluster) : null;
      share(cluster, conditions.sharing().policy(), conditions.sharing().queue());
      try (Playback playback =
          new Playback(cluster, trace, conditions, line -> progress.accept(name + ": " + line))) {
        RunHistory run = playback.play(name, contenders);
        return audit == null ? run : run.noting(audit.verdict(run));
      }
    } catch (AssertionError failure) {
      throw misconduct(failure, contenders).orElseThrow(() -> failure);
    }
  }

  /** The options of the replay choose its schedulers, so none is paused or gets a share's jobs. */
  private static void share(SimulatedCluster cluster, SharingPolicy policy, Queue queue) {
    SharingControl control = new SharingControl(cluster.store(), cluster.name());
    if (!queue.equals(Queue.USUAL)) {
      var _ =
          new Jobs(cluster.store(), cluster::now)
              .change(
                  cluster.name(),
                  _ ->
                      new Queue(queue.backfill(), queue.patienceSeconds(), false, queue.weights()));
    }
    policy.quotas().forEach(control::setQuota);
    if (policy.preemption()) {
      control.setPreemption(true);
    }
    if (policy.minRunSeconds() > 0) {
      control.setMinRunSeconds(policy.minRunSeconds());
    }
  }

  /** Empty if no policy is at fault. */
  private static Optional<IllegalArgumentException> misconduct(
      AssertionError failure, List<Contender> contenders) {
    return switch (failure.getCause()) {
      case null -> Optional.empty();

      case Throwable cause ->
          contenders.stream()
              .filter(Contender.OfPolicy.class::isInstance)
              .map(each -> "scheduler %s failed".formatted(each.name()))
              .filter(String.valueOf(failure.getMessage())::contains)
              .findFirst()
              .map(
                  who -> new IllegalArgumentException(who + ": " + CompiledSource.describe(cause)));
    };
  }
}
