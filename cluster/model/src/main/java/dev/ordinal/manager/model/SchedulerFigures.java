package dev.ordinal.manager.model;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one scheduler process has done, published while it runs.
 *
 * @param scheduler the name, shared by all copies
 * @param since the start of counting
 * @param conflicts the number of refused tasks, by cause
 * @param instances the number of refused tasks, by instance ID, for the instances with the most
 * @param cluster the only cluster that it works in; null: all
 * @param losses its last refused tasks, the oldest first
 */
public record SchedulerFigures(
    String scheduler,
    Moment since,
    Tasks tasks,
    Views views,
    SortedMap<Conflict, Long> conflicts,
    SortedMap<String, Long> instances,
    @Nullable String cluster,
    List<Loss> losses) {
  public SchedulerFigures {
    conflicts = Collections.unmodifiableSortedMap(new TreeMap<>(conflicts));
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    // The rows of release 0.2.0 have none.
    losses = losses == null ? List.of() : List.copyOf(losses);
  }

  /**
   * A refused task. The last transaction that changed {@code key} through {@code order} has won.
   *
   * @param key empty if the conflict was not about one key
   */
  public record Loss(String key, Conflict conflict, long order) {}

  /** Whether both do the same work. */
  public boolean isCopyOf(SchedulerFigures other) {
    return scheduler.equals(other.scheduler) && Objects.equals(cluster, other.cluster);
  }

  /**
   * Counts of placements.
   *
   * @param attempts all of them
   * @param placed successful ones
   * @param retries attempts for tasks that had been refused before
   */
  public record Tasks(long attempts, long placed, long retries) {}

  /**
   * How old the scheduler's decisions were: the number of transactions committed between the state
   * that a decision was based on and its own commit.
   *
   * @param decisions the number of decisions, each one transaction
   * @param ageSum the sum of all ages
   * @param ageMax the highest age
   */
  public record Views(long decisions, long ageSum, long ageMax) {
    /** The mean age; 0 without decisions. */
    public double ageMean() {
      return decisions == 0 ? 0 : (double) ageSum / decisions;
    }
  }
}
