package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Ask;
import java.util.ArrayList;
import java.util.List;

/** The result of a search. */
public sealed interface Fit {
  /**
   * All of it fits.
   *
   * @param shared for each task, what its shared demands take
   * @param seats one for each task; none if the search was only for the shared demands
   */
  record Found(List<List<Pick>> shared, List<Seat> seats) implements Fit {
    /** What a task takes, in the order of its allocations. */
    public List<Pick> picks(int task) {
      List<Pick> local = seats.isEmpty() ? List.of() : seats.get(task).picks();
      if (local.isEmpty() || shared.get(task).isEmpty()) {
        return local.isEmpty() ? shared.get(task) : local;
      }
      List<Pick> all = new ArrayList<>(local);
      all.addAll(1, shared.get(task));
      return all;
    }
  }

  /** Something is in the way. */
  sealed interface Lack extends Fit {}

  /** A shared demand is not met, after those before it. */
  record LacksShared(Ask<Key> ask) implements Lack {}

  /** The shared demands are met, but no machines were found; {@code isCertain}: none exist. */
  record LacksMachines(boolean isCertain) implements Lack {}
}
