package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import java.util.List;

/**
 * The next step for the targets of a service, and the tasks to stop.
 *
 * @param ready become targets once they accept connections
 * @param unknown running tasks on instances whose address is not known
 * @param drained are no longer wanted and get no new requests
 * @param gone targets to delete, as their tasks have ended, moved, or are no longer ready or
 *     leaving
 * @param stops tasks to stop, as they have finished their requests
 */
public record TargetPlan(
    List<Candidate> ready,
    List<Task> unknown,
    List<Target> drained,
    List<Target> gone,
    List<Stop> stops) {
  public TargetPlan {
    ready = List.copyOf(ready);
    unknown = List.copyOf(unknown);
    drained = List.copyOf(drained);
    gone = List.copyOf(gone);
    stops = List.copyOf(stops);
  }

  /**
   * A task that is not a target yet.
   *
   * @param checked the host ports on which it must accept connections first
   * @param isOverdue whether it should accept them by now
   */
  public record Candidate(Task task, Target target, List<Integer> checked, boolean isOverdue) {
    public Candidate {
      checked = List.copyOf(checked);
    }
  }

  /** A task to stop, and the {@code stoppedReason} that it gets. */
  public record Stop(Task task, String reason) {}
}
