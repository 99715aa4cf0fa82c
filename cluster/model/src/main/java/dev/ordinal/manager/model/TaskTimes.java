package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/**
 * The steps of a task besides its start and stop; null: not reached, or not reported.
 *
 * @param stoppingAt when it was told to stop, or began to stop by itself
 * @param executionStoppedAt when its essential container ended
 */
public record TaskTimes(
    @Nullable Moment pullStartedAt,
    @Nullable Moment pullStoppedAt,
    @Nullable Moment stoppingAt,
    @Nullable Moment executionStoppedAt) {
  public static final TaskTimes NONE = new TaskTimes(null, null, null, null);

  /** Returns these times, with the missing ones taken from {@code other}. */
  TaskTimes or(TaskTimes other) {
    return new TaskTimes(
        pullStartedAt == null ? other.pullStartedAt : pullStartedAt,
        pullStoppedAt == null ? other.pullStoppedAt : pullStoppedAt,
        stoppingAt == null ? other.stoppingAt : stoppingAt,
        executionStoppedAt == null ? other.executionStoppedAt : executionStoppedAt);
  }
}
