package dev.ordinal.backup.save;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a following backup.
 *
 * @param baseEvery the longest time between two bases, if anything changes
 * @param keep how much of the past survives the pruning after each base; empty: all
 * @param hold how long the store keeps changes for a backup that makes no progress
 */
public record FollowPolicy(
    Duration baseEvery, Optional<Duration> keep, Duration hold, FollowPace pace) {
  public FollowPolicy(Duration baseEvery, Optional<Duration> keep, Duration hold) {
    this(baseEvery, keep, hold, FollowPace.USUAL);
  }
}
