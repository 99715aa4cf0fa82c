package dev.ordinal.agent.life;

import com.google.common.collect.Comparators;
import java.time.Duration;

/** Divides the time of a shutdown among its steps, each of which may end early. */
public record ShutdownTimes(Duration total) {
  /** Leaves the longest stop timeout of ECS for {@link #stopping}. */
  public static final int SECONDS_MAX = 175;

  public static final ShutdownTimes LONGEST = new ShutdownTimes(Duration.ofSeconds(SECONDS_MAX));

  /** For services to finish their requests: at most as long as their scheduler gives by default. */
  public Duration draining() {
    return Comparators.min(Duration.ofSeconds(30), total.dividedBy(5));
  }

  /** For all tasks but daemons to exit. */
  public Duration stopping() {
    return total.minus(draining()).minus(daemons()).minus(reporting());
  }

  /** Reserved for daemons, which also get what the earlier steps leave. */
  public Duration daemons() {
    return Comparators.min(Duration.ofSeconds(10), total.dividedBy(10));
  }

  /** For the last kills and reports. */
  public Duration reporting() {
    return daemons();
  }
}
