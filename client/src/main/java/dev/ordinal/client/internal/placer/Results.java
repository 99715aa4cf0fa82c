package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementResult.Status;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Makes the results of a placer, with their explanations. */
final class Results {
  private Results() {}

  static PlacementResult placed(OrderId order, Map<Key, List<Key>> placements) {
    StringJoiner text = new StringJoiner(", ", "placed ", "");
    placements.forEach((task, pools) -> text.add(task + " on " + pools.getFirst()));
    return new PlacementResult(Status.PLACED, order, placements, text.toString());
  }

  static PlacementResult full(String reason) {
    return unplaced(Status.FULL, "does not fit now: " + reason);
  }

  static PlacementResult never(String reason) {
    return unplaced(Status.NEVER_FITS, "never fits: " + reason);
  }

  static PlacementResult existing(Key row) {
    return unplaced(Status.EXISTS, row + " exists already");
  }

  static PlacementResult refused(String reason) {
    return unplaced(Status.REFUSED, "refused: " + reason);
  }

  private static PlacementResult unplaced(Status status, String explanation) {
    return new PlacementResult(status, OrderId.NONE, Map.of(), explanation);
  }
}
