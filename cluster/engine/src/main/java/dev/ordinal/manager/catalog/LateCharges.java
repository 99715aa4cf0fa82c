package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Group;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.List;
import java.util.Optional;

/**
 * Charges tasks to their shares after their launch. They started before the quota was set, or a
 * program of an older release wrote their rows.
 */
record LateCharges(ClusterStore store, String cluster) {
  /** In one transaction. */
  private static final int TASKS_MAX = 200;

  private static final int ATTEMPTS_MAX = 30;

  /** Whether the task's share has a quota that does not count the task yet. */
  static boolean isDue(Catalog seen, Task task) {
    return Sharing.policy(seen, task.clusterName()).counts(task.entitlement().share())
        && Charges.stored(seen, task).filter(placed -> placed.charge() == null).isPresent();
  }

  /** Charges the tasks of a share that are due now, even above a ceiling. */
  void chargeAll(String share) {
    Catalog seen = store.current();
    List<Task> due =
        Sharing.liveTasks(seen, cluster)
            .filter(task -> task.entitlement().share().equals(share))
            .filter(task -> isDue(seen, task))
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
      List<Task> due = tasks.stream().filter(task -> isDue(seen, task)).toList();
      Optional<WaitReason> refusal =
          due.stream()
              .filter(_ -> isLimited)
              .flatMap(task ->
                  Sharing.refusal(seen, cluster, task.entitlement(), Sharing.resources(seen, task))
                      .stream())
              .findFirst();
      if (due.isEmpty() || refusal.isPresent()) {
        return refusal;
      }
      Transaction.Builder transaction =
          Transaction.reading(seen.view()).policy(Policy.incremental());
      due.forEach(task -> transaction.group(group(seen, task, isLimited)));
      if (store.isDone(store.client().commit(transaction.build()))) {
        return Optional.empty();
      }
    }
    throw StoreErrors.refused(
        "tasks could not be charged to their share in %d attempts; run 'ordinal cluster audit'"
            .formatted(ATTEMPTS_MAX));
  }

  /** Charges a task that is due. */
  static Group group(Catalog seen, Task task, boolean isLimited) {
    String cluster = task.clusterName();
    String share = task.entitlement().share();
    Charge charge = new Charge(share, Sharing.resources(seen, task));
    Resources ceiling =
        isLimited ? Sharing.policy(seen, cluster).quota(share).ceiling() : Resources.UNLIMITED;
    Placed before = Charges.stored(seen, task).orElseThrow();
    Placed after =
        new Placed(
            before.group(), before.lastStatus(), before.desiredStatus(), before.size(), charge);
    Group.Builder group = Group.builder().read(Keys.SHARING.key(cluster));
    Charges.add(cluster, share, charge.amount(), ceiling, group::require).forEach(group::operation);
    return group.operation(Operation.put(Charges.placedKey(task), Documents.write(after))).build();
  }
}
