package dev.ordinal.cli.demo;

import com.google.common.util.concurrent.RateLimiter;
import dev.ordinal.client.OrderId;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.SchedulerListener;
import java.time.Duration;

/** For {@code --watch}: slows the schedulers down. */
final class SlowMotion implements SchedulerListener {
  /** Time to open the console before the first task is placed. */
  static final Duration HEAD_START = Duration.ofSeconds(10);

  /** The killed leader stays down long enough to be seen. */
  static final Duration DOWNTIME = Duration.ofSeconds(12);

  private static final double PLACING_SECONDS = 75;
  private static final double TASKS_PER_SECOND_MIN = 10;

  private final RateLimiter rate;

  SlowMotion(int tasks) {
    this.rate = RateLimiter.create(Math.max(TASKS_PER_SECOND_MIN, tasks / PLACING_SECONDS));
  }

  @Override
  public void onPlaced(Placement placement, OrderId order) {
    double _ = rate.acquire();
  }
}
