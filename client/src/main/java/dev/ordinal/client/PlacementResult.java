package dev.ordinal.client;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of a task or a gang that was given to a {@link Placer}.
 *
 * @param order the order ID of the placement; {@link OrderId#NONE} unless it is placed
 * @param placements by the key of each placed task, the pool or name of each allocation: its
 *     machine, then those of {@link PlacementRequest#also}, then those of {@link
 *     PlacementRequest#alsoOnMachine}, and last the task's key if its row is {@link
 *     PlacementRequest#under} a prefix
 * @param rows by the key of each placed task, the key of its row
 * @param explanation for people; its wording may change
 */
public record PlacementResult(
    Status status,
    OrderId order,
    Map<Key, List<Key>> placements,
    Map<Key, Key> rows,
    String explanation) {
  /** Copies the maps. */
  public PlacementResult {
    placements = ImmutableMap.copyOf(placements);
    rows = ImmutableMap.copyOf(rows);
  }

  /** The possible results, for an exhaustive {@code switch}. */
  public enum Status {
    /** This call has placed it, and it may start now. */
    PLACED,
    /** A task's key existed already, for example because a competitor has placed it. */
    EXISTS,
    /** It did not fit before the wait was over. It may fit when other tasks have ended. */
    FULL,
    /** It would not fit even if all pools were open and empty. This ends a wait at once. */
    NEVER_FITS,
    /** A guard or a further write of the request has failed, or the task's lease has ended. */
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
    return placements.isEmpty()
        ? Optional.empty()
        : Optional.of(placements.values().iterator().next().getFirst());
  }

  /** The key of the task's row, or of that of a gang's first task. */
  public Optional<Key> row() {
    return rows.isEmpty() ? Optional.empty() : Optional.of(rows.values().iterator().next());
  }

  /** The explanation. */
  @Override
  public String toString() {
    return explanation;
  }
}
