package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import java.util.List;

/**
 * The next step for the targets of a service, and the tasks to stop.
 *
 * @param ready become targets once they accept connections
 * @param silent those of them that should accept connections by now
 * @param unknown running tasks on instances whose address is not known
 * @param drained are no longer wanted and get no new requests
 * @param gone targets of tasks that have ended
 * @param stops tasks to stop, as they have finished their requests
 */
public record TargetPlan(
    List<Target> ready,
    List<Target> silent,
    List<Task> unknown,
    List<Target> drained,
    List<Target> gone,
    List<Task> stops) {
  public TargetPlan {
    ready = List.copyOf(ready);
    silent = List.copyOf(silent);
    unknown = List.copyOf(unknown);
    drained = List.copyOf(drained);
    gone = List.copyOf(gone);
    stops = List.copyOf(stops);
  }
}
