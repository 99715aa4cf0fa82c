package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.ClientSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** One client that starts writes at a fixed rate, and subscribers with their own connections. */
final class PulseLoad implements AutoCloseable {
  private static final String KEY = "pulse";
  private static final long PERIOD_MILLIS = 20;

  /** A subscriber may begin at a random replica. With this many, a replica rarely has none. */
  private static final int SUBSCRIBERS = 15;

  private final List<FaultedStore.Client> clients = new ArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Gaps writes = new Gaps(System.nanoTime());
  private final List<Gaps> subscribers = new ArrayList<>();

  PulseLoad(FaultedStore store, int valueBytes) {
    for (int i = 0; i < SUBSCRIBERS; i++) {
      Gaps records = new Gaps(System.nanoTime());
      subscribers.add(records);
      clients.add(store.connect(ClientSetup.light(null)));
      clients.getLast().subscribe(KEY, () -> records.event(System.nanoTime()));
    }
    FaultedStore.Client writer = store.connect(ClientSetup.light(null));
    clients.add(writer);
    SplittableRandom random = new SplittableRandom(1);
    Runnable put =
        () -> {
          byte[] incompressible = new byte[valueBytes];
          random.nextBytes(incompressible);
          var _ = writer.put(Map.of(KEY, incompressible)).send().thenAccept(this::answered);
        };
    var _ = timer.scheduleAtFixedRate(put, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void answered(Answer answer) {
    if (answer == Answer.COMMITTED) {
      writes.event(System.nanoTime());
    }
  }

  void reset() {
    writes.reset();
    subscribers.forEach(Gaps::reset);
  }

  /** Waits until the writer and every subscriber have had one more event, or for {@code limit}. */
  Pause awaitEvents(Duration limit) throws InterruptedException {
    long now = System.nanoTime();
    while (!pause(now).hasEnded() && System.nanoTime() - now < limit.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(PERIOD_MILLIS);
    }
    return pause(now);
  }

  private Pause pause(long time) {
    return new Pause(
        writes.longestSeconds(time),
        subscribers.stream().mapToDouble(each -> each.longestSeconds(time)).max().orElseThrow());
  }

  @Override
  public void close() {
    timer.close();
    clients.parallelStream().forEach(FaultedStore.Client::close);
  }
}
