package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Value;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Puts at a steady rate, and how long each takes until a subscriber has its value. */
final class Publisher implements RowLoad {
  private static final int PER_MILLISECOND = 2;
  private static final int UNDER_WAY_MAX = 10_000;
  private static final int DIGITS = 3;

  private final Driver driver;
  private final RandomRows rows;
  private final int subscribers;
  private final Recorder nanos = new Recorder(DIGITS);
  private final Map<String, Long> failures = new ConcurrentHashMap<>();

  /** When a value was sent, which it says itself, and how many subscribers are still without it. */
  private final Map<Long, AtomicInteger> missing = new ConcurrentHashMap<>();

  private final AtomicInteger underWay = new AtomicInteger();
  private final AtomicLong committed = new AtomicLong();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final IntUnaryOperator keyAfter;
  private int nextKey;

  private Publisher(Driver driver, RandomRows rows, int subscribers, IntUnaryOperator keyAfter) {
    this.keyAfter = keyAfter;
    this.driver = driver;
    this.rows = rows;
    this.subscribers = subscribers;
  }

  /** {@code driver} puts what {@code subscribers} are told of. */
  static Publisher start(Driver driver, List<Driver> subscribers, RandomRows rows) {
    Publisher publisher =
        new Publisher(driver, rows, subscribers.size(), key -> (key + 1) % rows.keys());
    subscribers.forEach(each -> each.watch(RandomRows.PREFIX, publisher::delivered));
    return publisher.started();
  }

  /** Puts to random keys, without subscribers. */
  static Publisher startAtRandom(Driver driver, RandomRows rows) {
    return new Publisher(driver, rows, 0, _ -> rows.number(rows.keys())).started();
  }

  private Publisher started() {
    var _ = clock.scheduleAtFixedRate(this::publish, 0, 1, TimeUnit.MILLISECONDS);
    return this;
  }

  private void publish() {
    for (int i = 0; i < PER_MILLISECOND && underWay.get() < UNDER_WAY_MAX; i++) {
      byte[] value = rows.bytes();
      long sent = System.nanoTime();
      ByteBuffer.wrap(value).putLong(sent);
      if (subscribers > 0) {
        missing.put(sent, new AtomicInteger(subscribers));
      }
      underWay.incrementAndGet();
      nextKey = keyAfter.applyAsInt(nextKey);
      var _ =
          driver
              .put(RandomRows.key(nextKey), Value.of(value))
              .whenComplete((_, failure) -> {
                underWay.decrementAndGet();
                if (failure == null) {
                  committed.incrementAndGet();
                } else {
                  missing.remove(sent);
                  failures.merge(Lanes.reason(failure), 1L, Long::sum);
                }
              });
    }
  }

  private void delivered(Value value) {
    long sent = ByteBuffer.wrap(value.toBytes()).getLong();
    AtomicInteger left = missing.get(sent);
    if (left != null) {
      nanos.recordValue(System.nanoTime() - sent);
      if (left.decrementAndGet() == 0) {
        missing.remove(sent);
      }
    }
  }

  /**
   * What is still on its way counts with its present age: a subscriber far behind hides nothing.
   */
  @Override
  public Interval take() {
    Histogram latencies = nanos.getIntervalHistogram();
    long now = System.nanoTime();
    missing.forEach((sent, left) ->
        latencies.recordValueWithCount(Math.max(0, now - sent), Math.max(0, left.get())));
    return new Interval(committed.getAndSet(0), latencies);
  }

  @Override
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  @Override
  public void stop() {
    clock.close();
  }
}
