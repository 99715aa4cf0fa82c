package dev.ordinal.kit;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Internal;
import dev.ordinal.engine.quota.LateCharges;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.function.UnaryOperator;

/**
 * Changes how a cluster is shared. A change binds every launch that commits after it. The methods
 * throw {@link EcsException} if the cluster does not exist.
 */
@Internal
public record SharingControl(ClusterStore store, String cluster) {
  private static final int ATTEMPTS_MAX = 30;

  /** Sets a quota. It stops no task, but those that run count towards it. */
  public void setQuota(String share, Quota quota) {
    new CounterRepair(store, cluster).repairUsage();
    // The limits come last, because the counters are too low until all tasks are charged.
    change(policy -> policy.withQuota(share, policy.quota(share)));
    new LateCharges(store, cluster).chargeAll(share);
    change(policy -> policy.withQuota(share, quota));
  }

  /**
   * Removes a quota and its default size. Its counters are deleted some time after its last task.
   */
  public void removeQuota(String share) {
    change(policy -> policy.withQuota(share, null));
    if (store.latest().on(Confinements.DEFAULTS.in(cluster), share).isPresent()) {
      store.update(draft -> draft.delete(Confinements.DEFAULTS.in(cluster), share));
    }
  }

  public void setPreemption(boolean isOn) {
    change(policy -> policy.withPreemption(isOn));
  }

  /** Sets for how long after its launch a task is safe from preemption. */
  public void setMinRunSeconds(long seconds) {
    change(policy -> policy.withMinRunSeconds(seconds));
  }

  /**
   * Keeps all copies of a scheduler from starting and stopping tasks in this cluster, and releases
   * its reservations.
   */
  public void pause(String scheduler) {
    change(policy -> policy.withPause(Entitlement.checkedName(scheduler), true));
    ReservationWrites.deleteAll(
        store,
        cluster,
        ReservationRows.in(store.latest(), cluster).all().stream()
            .filter(each -> each.entitlement().scheduler().equals(scheduler))
            .toList());
  }

  public void resume(String scheduler) {
    change(policy -> policy.withPause(scheduler, false));
  }

  private void change(UnaryOperator<SharingPolicy> change) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Catalog seen = store.current();
      SharingPolicy before = Sharing.policy(seen, seen.activeCluster(cluster));
      SharingPolicy after = change.apply(before);
      if (after.equals(before)
          || store.isDone(Attribution.commit(store.client(), write(seen, after)))) {
        return;
      }
    }
    throw StoreErrors.refused("others changed the policy %d times".formatted(ATTEMPTS_MAX));
  }

  /**
   * Builds the transaction, which also creates the missing counters. It reads no counter, because
   * launches change them.
   */
  private Transaction.Builder write(Catalog seen, SharingPolicy policy) {
    Key key = Keys.SHARING.key(cluster);
    Transaction.Builder transaction =
        Transaction.reading(seen.view().history(), seen.view().order())
            .read(Keys.CLUSTERS.key(cluster));
    for (String share : policy.quotas().keySet()) {
      for (Resources.Kind kind : Resources.Kind.values()) {
        Key counter = Sharing.usageKey(cluster, share, kind);
        if (seen.view().get(counter).isPresent()) {
          transaction.require(Guard.exists(counter));
        } else {
          transaction.operation(Operation.createCounter(counter, Charges.usageCounter(0)));
        }
      }
    }
    return transaction.operation(
        policy.equals(SharingPolicy.DEFAULT)
            ? Operation.delete(key)
            : Operation.put(key, Documents.write(policy)));
  }
}
