package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Deletes the rows that are no longer needed. */
record Sweep(
    ClusterStore store, OrdinalClient client, Function<Catalog, Predicate<EndedTask>> needed) {
  /** In one transaction. */
  private static final int FORGOTTEN_MAX = 1_000;

  /** See {@link ClusterStore#forget}. */
  int forget(Moment moment) {
    int all = new ArchiveTrimmer(store).expire(Bundle.Kind.TASKS, moment);
    for (Cluster cluster : store.latest().clusters()) {
      all += forgetServices(cluster.clusterName(), moment);
      forgetUsage(cluster.clusterName());
    }
    all += forgetEnded(store.current(), moment);
    Catalog unused = store.current();
    delete(unused, DeletedDefinitions.unused(unused, moment));
    Catalog left = store.current();
    delete(left, new Leftovers(left).orphans());
    return all;
  }

  /** Keeps what was written since {@code seen}. What is refused waits for the next time. */
  private void delete(Catalog seen, List<Key> keys) {
    for (List<Key> some : Lists.partition(keys, FORGOTTEN_MAX)) {
      Transaction.Builder deletions =
          Transaction.reading(seen.view().history(), seen.view().order());
      some.forEach(deletions::delete);
      boolean _ = store.isDone(client.commit(deletions.build()));
    }
  }

  /** One by one, and as they were read: a service can be created again at any time. */
  private int forgetServices(String cluster, Moment moment) {
    List<Service> gone =
        store.latest().services(cluster).filter(each -> each.isGoneSince(moment)).toList();
    gone.forEach(service ->
        store.changeIf(
            now -> now.service(cluster, service.serviceName()).equals(Optional.of(service)),
            draft -> draft.deleteService(cluster, service.serviceName())));
    return gone.size();
  }

  /** Deletes the idle usage counters of shares without a quota. No task refunds to them. */
  private void forgetUsage(String cluster) {
    Catalog seen = store.latest();
    SharingPolicy policy = Sharing.policy(seen, cluster);
    List<Key> idle =
        seen.view()
            .scan(Keys.USAGE.under(cluster))
            .filter(row -> row.content().equals(Charges.usageCounter(0)))
            .map(Row::key)
            .filter(key -> !policy.counts(Keys.parts(key).get(3)))
            .limit(FORGOTTEN_MAX)
            .toList();
    if (!idle.isEmpty()) {
      Transaction.Builder deletions =
          Transaction.reading(seen.view().history(), seen.view().order())
              .read(Keys.SHARING.key(cluster));
      idle.forEach(deletions::delete);
      boolean _ = store.isDone(client.commit(deletions.build()));
    }
  }

  private int forgetEnded(Catalog seen, Moment moment) {
    List<Key> instances = new Leftovers(seen).instancesDeregisteredBefore(moment);
    delete(seen, instances);
    List<EndedTask> tasks =
        new Leftovers(seen)
            .tasksStoppedBefore(moment).stream().filter(needed.apply(seen).negate()).toList();
    new TaskRemoval(DirectStore.beside(store)).delete(tasks);
    return instances.size() + tasks.size();
  }
}
