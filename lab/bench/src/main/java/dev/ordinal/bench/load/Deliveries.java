package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Value;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Puts as fast as the subscribers get them. A lane puts again when all of them have its last value,
 * and each value that one of them gets is an operation.
 */
final class Deliveries implements RowLoad {
  private static final int PUTS_UNDER_WAY = 256;

  private final Driver writer;
  private final RandomRows rows;
  private final int subscribers;

  /** The puts under way, by the number at the start of their values. */
  private final Map<Long, Missing> underWay = new ConcurrentHashMap<>();

  /** Unlike those of an earlier load, whose last values may still arrive. */
  private final AtomicLong numbers = new AtomicLong(System.nanoTime());

  private final Lanes lanes;

  private record Missing(AtomicInteger subscribers, CompletableFuture<Void> none) {}

  Deliveries(Driver writer, List<Driver> subscribers, RandomRows rows) {
    this.writer = writer;
    this.rows = rows;
    this.subscribers = subscribers.size();
    subscribers.forEach(each -> each.watch(RandomRows.PREFIX, this::delivered));
    this.lanes = Lanes.start(Collections.<Lanes.Lane>nCopies(PUTS_UNDER_WAY, this::put));
  }

  private CompletableFuture<?> put() {
    long number = numbers.incrementAndGet();
    byte[] value = rows.bytes();
    ByteBuffer.wrap(value).putLong(number);
    Missing missing = new Missing(new AtomicInteger(subscribers), new CompletableFuture<>());
    underWay.put(number, missing);
    return writer.put(rows.key(), Value.of(value)).thenCompose(_ -> missing.none());
  }

  private void delivered(Value value) {
    long number = ByteBuffer.wrap(value.toBytes()).getLong();
    Missing missing = underWay.get(number);
    if (missing != null && missing.subscribers().decrementAndGet() == 0) {
      underWay.remove(number);
      missing.none().complete(null);
    }
  }

  @Override
  public Interval take() {
    Interval puts = lanes.take();
    return new Interval(puts.operations() * subscribers, puts.latencies());
  }

  @Override
  public Map<String, Long> failures() {
    return lanes.failures();
  }

  @Override
  public void stop() {
    lanes.stop();
  }
}
