package dev.ordinal.blox.plan;

import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The next step for an environment.
 *
 * @param starts by deployment ID: the instances that lack their daemon, each with the text from
 *     which the new task's ID is derived. Schedulers that see the same state start the same task
 * @param crowded the IDs of the instances where the newest daemon would start if it had capacity
 * @param stops tasks to replace, and daemons of drained instances
 * @param isUnderway whether the deployment is not complete
 * @param failed the IDs of instances that have no capacity for the daemon, or where it keeps
 *     failing
 * @param reason why they lack the daemon; null: there are none
 */
public record DaemonPlan(
    SortedMap<String, SortedMap<String, String>> starts,
    List<String> crowded,
    List<Task> stops,
    boolean isUnderway,
    List<String> failed,
    @Nullable WaitReason reason) {
  public DaemonPlan {
    starts = Collections.unmodifiableSortedMap(new TreeMap<>(starts));
    crowded = List.copyOf(crowded);
    stops = List.copyOf(stops);
    failed = List.copyOf(failed);
  }
}
