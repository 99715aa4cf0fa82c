package dev.ordinal.client;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of a task or a gang that was given to a {@link Placer}.
 *
 * @param order the order ID of the placement; {@link OrderId#NONE} unless it is placed
 * @param placements for each placed task, the pool or name of each allocation: its machine, then
 *     those of {@link PlacementRequest#also}, and then those of {@link
 *     PlacementRequest#alsoOnMachine}
 * @param explanation for people; its wording may change
 */
public record PlacementResult(
    Status status, OrderId order, Map<Key, List<Key>> placements, String explanation) {
  /** Copies the map. */
  public PlacementResult {
    placements = ImmutableMap.copyOf(placements);
  }

  /** The possible results, for an exhaustive {@code switch}. */
  public enum Status {
    /** This call has placed it. */
    PLACED,
    /** A task's row existed already, for example because a competitor has placed it. */
    EXISTS,
    /** It did not fit before the wait was over. It may fit when other tasks have ended. */
    FULL,
    /** It would not fit even if all pools were open and empty. This ends a wait at once. */
    NEVER_FITS,
    /** The store refused a guard or a further write of the request. */
    REFUSED
  }

  /** Whether it is {@link Status#PLACED}. */
  public boolean isPlaced() {
    return status == Status.PLACED;
  }

  /** Whether it is {@link Status#EXISTS}. */
  public boolean exists() {
    return status == Status.EXISTS;
  }

  /** Whether it is {@link Status#FULL}. */
  public boolean isFull() {
    return status == Status.FULL;
  }

  /** Whether it is {@link Status#NEVER_FITS}. */
  public boolean neverFits() {
    return status == Status.NEVER_FITS;
  }

  /** The machine of the task, or of a gang's first task. */
  public Optional<Key> machine() {
    return placements.values().stream().findFirst().map(List::getFirst);
  }

  /** The explanation. */
  @Override
  public String toString() {
    return explanation;
  }
}
