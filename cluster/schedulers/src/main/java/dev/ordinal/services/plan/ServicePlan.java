package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Task;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The next step for a service.
 *
 * @param starts in this order, as long as there is capacity
 * @param stops tasks to stop, at most 100 in one step
 * @param state the state of the service
 * @param needed the IDs of older deployments that still count
 */
public record ServicePlan(
    List<Starts> starts, List<Task> stops, State state, SortedSet<String> needed) {
  public static final int STOPS_MAX = 100;

  public ServicePlan {
    starts = List.copyOf(starts);
    stops = stops.stream().distinct().limit(STOPS_MAX).toList();
    needed = Collections.unmodifiableSortedSet(new TreeSet<>(needed));
  }

  /** The state of a service. */
  public enum State {
    /** It runs as requested. */
    STEADY,
    /** A change is in progress. */
    CHANGING,
    /** Its tasks end too soon, so the next start must wait. */
    PAUSING,
    /** Its tasks keep ending. */
    FAILING,
    /** New tasks lack capacity or an attribute on the instances of the tasks they would replace. */
    CROWDED,
    /** Its limits allow no task to be replaced. */
    STUCK,
    /** The tasks that should stop are protected. */
    PROTECTED,
    /** Its primary deployment has failed, and starts no more tasks. */
    HALTED,
    /** It was deleted and has no tasks left. */
    OVER
  }
}
