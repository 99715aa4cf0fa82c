package dev.ordinal.bench.load;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * An open loop: operations start at a fixed rate, whether or not earlier ones are answered. So a
 * pause of the system counts once for each operation that it delays.
 */
public final class FixedRate implements RowLoad {
  private static final int UNDER_WAY_MAX = 10_000;
  private static final int DIGITS = 3;

  private final Recorder nanos = new Recorder(DIGITS);
  private final Map<String, Long> failures = new ConcurrentHashMap<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

  /** The start times of the operations without an answer. */
  private final Set<Long> underWay = ConcurrentHashMap.newKeySet();

  private volatile boolean stopped;

  private FixedRate() {}

  public static FixedRate start(int perSecond, Lanes.Lane operations) {
    FixedRate load = new FixedRate();
    long period = Duration.ofSeconds(1).dividedBy(perSecond).toNanos();
    AtomicLong due = new AtomicLong(System.nanoTime());
    var _ =
        load.clock.scheduleAtFixedRate(
            () -> load.run(operations, due.getAndAdd(period)), 0, period, TimeUnit.NANOSECONDS);
    return load;
  }

  /** The latency counts from the time at which the operation should have {@code started}. */
  private void run(Lanes.Lane operations, long started) {
    if (underWay.size() >= UNDER_WAY_MAX) {
      failures.merge("the system does not keep up with the rate", 1L, Long::sum);
      return;
    }
    underWay.add(started);
    var _ =
        CompletableFuture.completedFuture(operations)
            .thenCompose(Lanes.Lane::next)
            .whenComplete((_, failure) -> {
              underWay.remove(started);
              if (failure == null) {
                nanos.recordValue(System.nanoTime() - started);
              } else if (!stopped) {
                failures.merge(Lanes.reason(failure), 1L, Long::sum);
              }
            });
  }

  /** An operation without an answer adds its present age to the latencies. */
  @Override
  public Interval take() {
    Histogram latencies = nanos.getIntervalHistogram();
    long answered = latencies.getTotalCount();
    underWay.forEach(started -> latencies.recordValue(System.nanoTime() - started));
    return new Interval(answered, latencies);
  }

  @Override
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  /** Closing the clients then cancels the operations under way, which is no fault of the system. */
  @Override
  public void stop() {
    stopped = true;
    clock.close();
  }
}
