package dev.ordinal.batch.protocol;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Remembers what earlier plans have done for the present units, by their IDs. That keeps jobs from
 * stopping each other for ever. A new session knows none of it, which costs one more round of
 * stops.
 */
final class PlanMemory {
  /** A unit remembers its latest successors, up to this many. */
  static final int SUCCESSORS_MAX = 100;

  private final SetMultimap<String, String> successors = LinkedHashMultimap.create();
  private final SetMultimap<String, String> predecessors = LinkedHashMultimap.create();

  /** Holds the number of the start for which each unit has reserved or preempted. */
  private final Map<String, Integer> claims = new HashMap<>();

  void noteSuspension(String unit, String successor) {
    successors.put(unit, successor);
    predecessors.put(successor, unit);
    if (successors.get(unit).size() > SUCCESSORS_MAX) {
      String oldest = successors.get(unit).iterator().next();
      successors.remove(unit, oldest);
      predecessors.remove(oldest, unit);
    }
  }

  /** Returns the units for which this one was suspended. */
  Set<String> successorsOf(String unit) {
    return Collections.unmodifiableSet(successors.get(unit));
  }

  void noteClaim(JobUnit unit) {
    claims.put(unit.id(), unit.parts().getFirst().starts() + 1);
  }

  /**
   * Returns whether a unit has claimed its capacity. The claim ends with that reservation or
   * attempt.
   */
  boolean keepsClaim(UnitStatus status, boolean hasReservation) {
    boolean runs = status.phase() == UnitStatus.Phase.RUNNING;
    int start = status.unit().parts().getFirst().starts() + (runs ? 0 : 1);
    String id = status.unit().id();
    if (claims.getOrDefault(id, 0) != start || !(runs || hasReservation)) {
      claims.remove(id);
    }
    return claims.containsKey(id);
  }

  void forget(String unit) {
    claims.remove(unit);
    successors.removeAll(unit).forEach(each -> predecessors.remove(each, unit));
    predecessors.removeAll(unit).forEach(each -> successors.remove(each, unit));
  }
}
