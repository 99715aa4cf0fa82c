package dev.ordinal.backup.save;

import java.time.Duration;

/**
 * How often a following backup does its work. All intervals are multiples of one.
 *
 * @param segment the time between two segments
 */
public record FollowPace(Duration segment) {
  /** A shorter interval would make more objects, and a longer one would risk more changes. */
  public static final FollowPace USUAL = new FollowPace(Duration.ofSeconds(1));

  /** While nothing changes, the head is rewritten this often to record the time. */
  Duration idleHead() {
    return segment.multipliedBy(10);
  }

  /** Between two reports to the store. */
  Duration report() {
    return segment.multipliedBy(5);
  }

  /** Between two inspections. A bucket lists 1,000 objects in one request, which costs money. */
  Duration inspection(long objects) {
    return segment.multipliedBy(Math.min(3_600, 10 * (1 + objects / 1_000)));
  }

  Duration merge() {
    return segment.multipliedBy(300);
  }

  /** After a chore has failed. */
  Duration retry() {
    return segment.multipliedBy(30);
  }
}
