package dev.ordinal.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * What became of a task or a gang that was given to a {@link Placer}. If none of the four questions
 * is answered with true, the store refused it for another reason, such as a guard of the request.
 * {@link #toString} explains every result.
 */
public final class PlacementResult {
  private enum Kind {
    PLACED,
    FULL,
    NEVER_FITS,
    EXISTS,
    REFUSED
  }

  private final Kind kind;
  private final OrderId order;
  private final Map<Key, List<Key>> placements;
  private final String reason;

  private PlacementResult(Kind kind, OrderId order, Map<Key, List<Key>> placements, String reason) {
    this.kind = kind;
    this.order = order;
    this.placements = placements;
    this.reason = reason;
  }

  static PlacementResult placed(OrderId order, Map<Key, List<Key>> placements) {
    return new PlacementResult(Kind.PLACED, order, placements, "");
  }

  static PlacementResult full(String reason) {
    return unplaced(Kind.FULL, "does not fit now: " + reason);
  }

  static PlacementResult never(String reason) {
    return unplaced(Kind.NEVER_FITS, "never fits: " + reason);
  }

  static PlacementResult existing(Key row) {
    return unplaced(Kind.EXISTS, row + " exists already");
  }

  static PlacementResult refused(String reason) {
    return unplaced(Kind.REFUSED, "refused: " + reason);
  }

  private static PlacementResult unplaced(Kind kind, String reason) {
    return new PlacementResult(kind, OrderId.NONE, Map.of(), reason);
  }

  /** Whether this call has placed it. */
  public boolean isPlaced() {
    return kind == Kind.PLACED;
  }

  /** Whether it did not fit before the wait was over. It may fit when other tasks have ended. */
  public boolean isFull() {
    return kind == Kind.FULL;
  }

  /** Whether it would not fit even if all pools were open and empty. This ends a wait at once. */
  public boolean neverFits() {
    return kind == Kind.NEVER_FITS;
  }

  /** Whether a task's row existed already, for example because a competitor has placed it. */
  public boolean exists() {
    return kind == Kind.EXISTS;
  }

  /** The order ID of the placement; {@link OrderId#NONE} unless it {@link #isPlaced}. */
  public OrderId order() {
    return order;
  }

  /** The machine of the task, or of a gang's first task. */
  public Optional<Key> machine() {
    return placements.values().stream().findFirst().map(pools -> pools.get(0));
  }

  /**
   * For each task, the pool or name of each allocation: its machine, then those of {@link
   * PlacementRequest#also}, and then those of {@link PlacementRequest#alsoOnMachine}.
   */
  public Map<Key, List<Key>> placements() {
    return placements;
  }

  /** An explanation for people. Its wording may change. */
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ", "placed ", "").setEmptyValue(reason);
    placements.forEach((task, pools) -> text.add(task + " on " + pools.get(0)));
    return text.toString();
  }
}
