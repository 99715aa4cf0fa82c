package dev.ordinal.engine.provisioning;

import dev.ordinal.common.Mutex;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.List;

/** Adds tasks to the queue of their cluster, up to its limit. Thread-safe. */
public final class QueueAdmission {
  private final ClusterStore store;
  private final Realm realm;

  /** The admissions to a queue conflict with each other, so a manager makes one at a time. */
  private final Mutex turn;

  public QueueAdmission(ClusterStore store, Realm realm) {
    this.store = store;
    this.realm = realm;
    this.turn = new Mutex(store.host());
  }

  /**
   * Lets those of the tasks wait that do not exist yet, as far as the limit allows.
   *
   * @param ids all that the request asks for
   * @param together they wait all or none, and start together
   * @throws EcsException if a different request with the same token has created one of them
   */
  public void admit(
      TaskTemplate tasks, UnplacedTask.Placement placement, List<String> ids, boolean together) {
    turn.run(() ->
        store.update(draft -> {
          List<String> admitted = admissible(draft, tasks, ids, together);
          if (admitted.isEmpty()) {
            return;
          }
          long sequence = UnplacedRows.admit(draft, tasks.cluster(), admitted.getFirst());
          String shape = WaitingUnit.shapeOf(tasks, placement);
          var occasion =
              new TaskTemplate.Occasion(draft, draft.arnFormat(realm), draft.documents().now());
          for (String id : admitted) {
            var ticket =
                new UnplacedTask.Ticket(sequence, together ? admitted.getFirst() : id, shape);
            UnplacedRows.put(
                draft,
                new UnplacedTask(
                    tasks.unplaced(id, occasion), tasks.options().tags(), placement, ticket));
          }
        }));
  }

  private List<String> admissible(
      Draft draft, TaskTemplate tasks, List<String> ids, boolean together) {
    String cluster = draft.activeCluster(tasks.cluster());
    List<String> missing = ids.stream().filter(id -> !tasks.exists(draft, id)).toList();
    // The draft must not read the whole queue, or every launch from it would be a conflict.
    long room =
        LimitRows.of(draft, cluster).waitingMax()
            - UnplacedRows.waitingCount(store.await(draft.order()), cluster);
    return together && room < missing.size()
        ? List.of()
        : missing.stream().limit(Math.max(0, room)).toList();
  }
}
