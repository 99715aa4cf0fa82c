package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A light client: it starts a put every 20 ms, subscribes to them, and holds a lease of 10 s. */
final class Probe {
  private static final String KEY = "probe";
  private static final int VALUE_BYTES = 100;
  private static final long PERIOD_MILLIS = 20;
  private static final Duration TTL = Duration.ofSeconds(10);

  private final Gaps writes = new Gaps(System.nanoTime());
  private final Gaps records = new Gaps(System.nanoTime());

  /** Gaps alone would miss a long queue that moves steadily. */
  private final AtomicLong slowestPutNanos = new AtomicLong();

  /** The start times of the puts without an answer. */
  private final ConcurrentSkipListSet<Long> pending = new ConcurrentSkipListSet<>();

  private final AtomicInteger failedPuts = new AtomicInteger();
  private final AtomicBoolean isLeaseLost = new AtomicBoolean();

  /** What a probe has seen since its last report. A lost lease stays lost. */
  record Report(Pause pause, int failedPuts, boolean leaseHeld) {}

  /** Runs until the process ends. */
  Probe(FaultedStore.Client client) {
    var _ = client.holdLease(TTL, () -> isLeaseLost.set(true)).join();
    client.subscribe(KEY, () -> records.event(System.nanoTime()));
    FaultedStore.Write put = client.put(Map.of(KEY, new byte[VALUE_BYTES]));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    var _ = timer.scheduleWithFixedDelay(() -> send(put), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void send(FaultedStore.Write put) {
    long began = System.nanoTime();
    pending.add(began);
    var _ = put.send().thenAccept(answer -> answered(began, answer));
  }

  private void answered(long began, Answer answer) {
    long now = System.nanoTime();
    if (answer == Answer.COMMITTED) {
      writes.event(now);
      slowestPutNanos.accumulateAndGet(now - began, Math::max);
    } else {
      failedPuts.incrementAndGet();
    }
    pending.remove(began);
  }

  /** First waits up to {@code limit} for the pending puts, a further put and a further record. */
  Report report(Duration limit) throws InterruptedException {
    long now = System.nanoTime();
    while (!hasPassed(now) && System.nanoTime() - now < limit.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(PERIOD_MILLIS);
    }
    Pause pause =
        new Pause(
            Math.max(writes.longestSeconds(now), slowestPutNanos.getAndSet(0) / 1e9),
            records.longestSeconds(now));
    writes.reset();
    records.reset();
    return new Report(pause, failedPuts.getAndSet(0), !isLeaseLost.get());
  }

  private boolean hasPassed(long time) {
    return pending.floor(time) == null && writes.hasEventAfter(time) && records.hasEventAfter(time);
  }
}
