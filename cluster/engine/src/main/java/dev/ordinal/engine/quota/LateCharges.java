package dev.ordinal.engine.quota;

import com.google.common.collect.Lists;
import dev.ordinal.client.Group;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.List;
import java.util.Optional;

/**
 * Charges tasks to their shares after their launch. They started before the quota was set, or their
 * rows have lost their charge.
 */
public record LateCharges(ClusterStore store, String cluster) {
  /** One transaction charges at most this many tasks. */
  private static final int TASKS_MAX = 200;

  private static final int ATTEMPTS_MAX = 30;

  /** Charges all uncharged tasks of a share, even above its ceiling. */
  public void chargeAll(String share) {
    Catalog seen = store.current();
    List<Task> due =
        TaskIndex.live(seen, cluster)
            .filter(task -> task.entitlement().share().equals(share))
            .filter(task -> Charges.isUncharged(seen, task))
            .toList();
    for (List<Task> some : Lists.partition(due, TASKS_MAX)) {
      var _ = charge(some, false);
    }
  }

  /** Charges a task, or returns why its share refuses it. */
  Optional<WaitReason> chargeWithinCeiling(Task task) {
    return charge(List.of(task), true);
  }

  private Optional<WaitReason> charge(List<Task> tasks, boolean isLimited) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Catalog seen = store.current();
      List<Task> due = tasks.stream().filter(task -> Charges.isUncharged(seen, task)).toList();
      Optional<WaitReason> refusal =
          due.stream()
              .filter(_ -> isLimited)
              .flatMap(task ->
                  QuotaCheck.refusalByUsage(
                      seen, cluster, task.entitlement(), Charges.of(seen, task).amount())
                      .stream())
              .findFirst();
      if (due.isEmpty() || refusal.isPresent()) {
        return refusal;
      }
      Transaction.Builder transaction =
          Transaction.reading(seen.view().history(), seen.view().order())
              .policy(Policy.incremental());
      due.forEach(task -> transaction.group(group(seen, task, isLimited)));
      if (store.isDone(Attribution.commitAsIs(store.client(), transaction.build()))) {
        return Optional.empty();
      }
    }
    throw StoreErrors.refused(
        "tasks could not be charged to their share in %d attempts; run 'ordinal cluster audit'"
            .formatted(ATTEMPTS_MAX));
  }

  private Group group(Catalog seen, Task task, boolean isLimited) {
    Group.Builder group = Charges.chargeLate(seen, task);
    if (isLimited) {
      QuotaGuards.requireCeiling(
          cluster, Charges.of(seen, task), Sharing.policy(seen, cluster), group);
    }
    return group.build();
  }
}
