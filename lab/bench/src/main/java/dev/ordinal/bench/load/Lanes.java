package dev.ordinal.bench.load;

import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** A closed loop: each lane starts its next operation when the answer to the last one is there. */
public final class Lanes implements RowLoad {
  /*
   * A lane lives in the callbacks of its operations, on the client's thread: no thread of ours
   * waits or is woken for each, which would be measured too. It ends with its first failure, so
   * that a system which refuses at once is not asked in a circle.
   */

  private static final int DIGITS = 3;
  private static final int DRAIN_SECONDS_MAX = 15;

  private final Recorder nanos = new Recorder(DIGITS);
  private final Map<String, Long> failures = new ConcurrentHashMap<>();
  private final Phaser running = new Phaser(1);
  private volatile boolean stopping;

  private Lanes() {}

  /** What a lane does, again and again. */
  @FunctionalInterface
  public interface Lane {
    /** Starts the next operation; the future ends exceptionally if it does not take effect. */
    CompletableFuture<?> next();
  }

  public static Lanes start(List<? extends Lane> lanes) {
    Lanes started = new Lanes();
    started.running.bulkRegister(lanes.size());
    lanes.forEach(started::run);
    return started;
  }

  @Override
  public Interval take() {
    Histogram latencies = nanos.getIntervalHistogram();
    return new Interval(latencies.getTotalCount(), latencies);
  }

  /** Lanes that have not ended. */
  public int alive() {
    return running.getUnarrivedParties() - 1;
  }

  @Override
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  @Override
  public void stop() {
    stop(DRAIN_SECONDS_MAX);
  }

  /** As {@link #stop()}, for operations that may take {@code secondsMax}. */
  void stop(int secondsMax) {
    stopping = true;
    try {
      running.awaitAdvanceInterruptibly(running.arrive(), secondsMax, TimeUnit.SECONDS);
    } catch (TimeoutException _) {
      failures.merge("no answer within %d s".formatted(secondsMax), (long) alive() + 1, Long::sum);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(Lane lane) {
    long started = System.nanoTime();
    var _ =
        next(lane)
            .whenComplete((_, failure) -> {
              long took = System.nanoTime() - started;
              if (failure == null) {
                nanos.recordValue(took);
              } else {
                failures.merge(reason(failure), 1L, Long::sum);
              }
              if (stopping || failure != null) {
                running.arriveAndDeregister();
              } else {
                run(lane);
              }
            });
  }

  /** An exception in a callback would end the lane unnoticed. */
  private static CompletableFuture<?> next(Lane lane) {
    try {
      return lane.next();
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  /** Why an operation did not take effect, in one line. */
  public static String reason(Throwable failure) {
    return switch (failure) {
      case CompletionException wrapper when wrapper.getCause() != null ->
          reason(wrapper.getCause());
      case NotCommittedException refused -> reason(refused.outcome());
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }

  /** Without the numbers of one transaction, so that failures of one kind are counted together. */
  static String reason(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Unknown unknown -> "Unknown: " + unknown.reason();
      case Outcome.Invalid invalid -> "Invalid: " + invalid.reason();
      case Outcome.NotAccepted unsent -> "NotAccepted: " + unsent.reason();
      default -> outcome.getClass().getSimpleName();
    };
  }
}
