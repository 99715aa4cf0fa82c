package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.attempt.Quarantines;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Stores what {@link Quarantines} decides, in the row of the instance. */
@Internal
public final class QuarantineWrites {
  /** The most tasks of its group, and of its cluster, with which a failed start is compared. */
  private static final int PEERS_MAX = 500;

  /** Failures have a common cause if more than a tenth of the instances have some. */
  private static final int OUTAGE_DIVISOR = 10;

  private QuarantineWrites() {}

  /**
   * Counts the start of a task, or its failure, in the transaction that stores it. So no scheduler
   * sees the free capacity of a broken instance before its quarantine.
   *
   * @param seen saves nearly all updates a read of the instance's row
   * @return whether the update depends on the quarantines of its instance
   */
  static boolean afterUpdate(Catalog seen, Draft draft, Task before, Task.Progress after) {
    if (!Quarantines.isEvidence(before.progress(), after)) {
      return false;
    }
    String cluster = before.clusterName();
    boolean isSuspected =
        seen.instanceState(cluster, before.instanceId())
            .filter(state -> !state.instance().quarantines().isEmpty())
            .isPresent();
    if (isSuspected
        || after.stopCode() == Task.StopCode.TASK_FAILED_TO_START
        || Quarantines.hasEndedOnBrokenGpu(after)) {
      change(
          draft,
          cluster,
          before.instanceId(),
          known ->
              Quarantines.after(
                  known,
                  before.with(after),
                  () -> peers(seen, before, known),
                  draft.documents().now()));
      return true;
    }
    return false;
  }

  /** While many instances fail, only starts after this one's failure prove anything. */
  private static Stream<Task> peers(Catalog seen, Task task, List<Quarantine> known) {
    String cluster = task.clusterName();
    List<InstanceState> all = seen.instanceStates(cluster);
    long failing =
        all.stream()
            .filter(each ->
                !each.id().equals(task.instanceId())
                    && each.instance().quarantines().stream().anyMatch(own -> own.gpu() == null))
            .count();
    boolean mayBeOutage = failing > Math.ceilDiv(all.size(), OUTAGE_DIVISOR);
    return Stream.concat(
            seen.liveTasksFrom(cluster, task.group(), "").limit(PEERS_MAX),
            seen.tasks(cluster).limit(PEERS_MAX).map(Versioned::value))
        .filter(other -> !other.instanceId().equals(task.instanceId()))
        .filter(other -> !mayBeOutage || !Quarantines.startedBeforeSuspicion(other, known));
  }

  /** Changes the quarantines of an instance, if it is registered. */
  public static void change(
      Draft draft, String cluster, String id, UnaryOperator<List<Quarantine>> change) {
    ContainerInstance instance = draft.registered(cluster, id).orElse(null);
    if (instance == null) {
      return;
    }
    List<Quarantine> next = change.apply(instance.quarantines());
    if (!next.equals(instance.quarantines())) {
      draft.put(cluster, id, instance.withQuarantines(next));
    }
  }
}
