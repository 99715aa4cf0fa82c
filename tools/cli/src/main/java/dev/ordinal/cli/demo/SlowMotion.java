package dev.ordinal.cli.demo;

import com.google.common.util.concurrent.RateLimiter;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.submit.SchedulerListener;
import dev.ordinal.scheduler.submit.SchedulerPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** For {@code --watch}: slows the schedulers down, and publishes their figures for the console. */
final class SlowMotion implements AutoCloseable {
  /** Time to open the console before the first task is placed. */
  static final Duration HEAD_START = Duration.ofSeconds(10);

  /** The killed leader stays down long enough to be seen. */
  static final Duration DOWNTIME = Duration.ofSeconds(12);

  private static final double PLACING_SECONDS = 75;
  private static final double TASKS_PER_SECOND_MIN = 10;

  private final OrdinalClient client;
  private final RateLimiter rate;
  private final List<SchedulerPublisher> publishers = new ArrayList<>();

  SlowMotion(OrdinalClient client, int tasks) {
    this.client = client;
    this.rate = RateLimiter.create(Math.max(TASKS_PER_SECOND_MIN, tasks / PLACING_SECONDS));
  }

  /** The listener for one scheduler. It also passes every event to {@code progress}. */
  SchedulerListener listener(String scheduler, SchedulerListener progress) {
    SchedulerPublisher publisher = new SchedulerPublisher(client, scheduler);
    publishers.add(publisher);
    SchedulerListener brake =
        new SchedulerListener() {
          @Override
          public void onPlaced(Placement placement, OrderId order) {
            double _ = rate.acquire();
          }
        };
    return new Listeners(List.of(progress, publisher, brake));
  }

  @Override
  public void close() {
    publishers.forEach(SchedulerPublisher::close);
  }
}
