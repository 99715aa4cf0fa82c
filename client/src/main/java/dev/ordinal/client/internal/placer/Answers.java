package dev.ordinal.client.internal.placer;

import com.google.common.collect.ImmutableMap;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.OrdinalException.Kind;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementResult.Status;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.Placement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the leader's answers into results and failures. */
final class Answers {
  private Answers() {}

  /** Ends {@code call}. Returns false if it is placed, but its caller no longer wants that. */
  static boolean deliver(PlaceAnswer answer, PlacementCall call) {
    String text = answer.getText();
    switch (answer.getStatus()) {
      case PLACED -> {
        return call.complete(placed(answer, call.tasks()));
      }
      case EXISTS -> unplaced(call, Status.EXISTS, text);
      case FULL -> unplaced(call, Status.FULL, text);
      case NEVER_FITS -> unplaced(call, Status.NEVER_FITS, text);
      case REFUSED -> unplaced(call, Status.REFUSED, text);
      case WITHDRAWN -> call.fail(closed());
      case INVALID -> call.fail(new OrdinalException(Kind.INVALID, text));
      case DENIED -> call.fail(new OrdinalException(Kind.REFUSED, text));
      case OVERLOADED -> call.fail(new OrdinalException(Kind.OVERLOADED, text));
      case UNKNOWN, STATUS_UNSPECIFIED, UNRECOGNIZED -> call.fail(unknown(text));
    }
    return true;
  }

  static OrdinalException closed() {
    return new OrdinalException(Kind.CLOSED, "the placer is closed");
  }

  static NotCommittedException unknown(String reason) {
    return new NotCommittedException(new Outcome.Unknown(Optional.empty(), reason));
  }

  private static void unplaced(PlacementCall call, Status status, String text) {
    boolean _ = call.complete(new PlacementResult(status, OrderId.NONE, Map.of(), Map.of(), text));
  }

  private static PlacementResult placed(PlaceAnswer answer, List<Task> tasks) {
    var placements = ImmutableMap.<Key, List<Key>>builderWithExpectedSize(tasks.size());
    var rows = ImmutableMap.<Key, Key>builderWithExpectedSize(tasks.size());
    StringBuilder text = new StringBuilder(64);
    for (int i = 0; i < tasks.size(); i++) {
      Task task = tasks.get(i);
      Placement placement = answer.getPlacements(i);
      Key[] pools = new Key[placement.getPoolsCount()];
      Arrays.setAll(pools, pool -> Internals.key(placement.getPools(pool)));
      placements.put(task.key(), List.of(pools));
      rows.put(
          task.key(), task.rowPrefix().isEmpty() ? task.key() : Internals.key(placement.getKey()));
      text.append(i == 0 ? "placed " : ", ").append(task.key()).append(" on ").append(pools[0]);
    }
    return new PlacementResult(
        Status.PLACED,
        OrderId.of(answer.getOrder()),
        placements.buildOrThrow(),
        rows.buildOrThrow(),
        text.toString());
  }
}
