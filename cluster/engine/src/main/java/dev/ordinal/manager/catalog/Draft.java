package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Operation;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterSettings;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskProtection;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.Webhook;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.scheduler.chain.Port;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A transaction being built. Reads count as read by the transaction. Writes take effect at the
 * commit; reads do not see them before.
 */
public final class Draft extends Catalog {
  /** The owner of a port that the system uses. */
  private static final Value SYSTEM = Value.of("");

  private final TransactionView view;

  /** The scheduler that makes the changes; null: another program. */
  private final @Nullable String scheduler;

  @Internal
  public Draft(TransactionView view, Documents documents) {
    this(view, documents, null);
  }

  Draft(TransactionView view, Documents documents, @Nullable String scheduler) {
    super(view, documents);
    this.scheduler = scheduler;
    this.view = view;
    view.allowReadsOfOldState();
  }

  @Internal
  public TransactionView writes() {
    return view;
  }

  /** A cluster that is deleted loses its quotas, pauses, limits and features. */
  @Internal
  public void put(Cluster cluster) {
    view.put(Keys.CLUSTERS.key(cluster.clusterName()), Documents.write(cluster));
    if (!cluster.isActive()) {
      view.delete(Keys.SHARING.key(cluster.clusterName()));
      delete(LimitRows.SHELF, cluster.clusterName());
      delete(Sandboxes.SHELF, cluster.clusterName());
      delete(FeatureRows.CLUSTERS, cluster.clusterName());
      PoolRow.deleteAll(this, cluster.clusterName());
      deleteAll(Confinements.DEFAULTS.in(cluster.clusterName()));
      deleteAll(VolumeRows.SHELF.in(cluster.clusterName()));
      deleteAll(ProviderRows.STAFFED.in(cluster.clusterName()));
      delete(UnplacedRows.ADMITTED, cluster.clusterName());
    }
  }

  @Internal
  public void put(String cluster, ClusterSettings settings) {
    view.put(Keys.CLUSTER_SETTINGS.key(cluster), Documents.write(settings));
  }

  @Internal
  public void put(CapacityProvider provider) {
    view.put(Keys.CAPACITY_PROVIDERS.key(provider.name()), Documents.write(provider));
  }

  /** Deletes a capacity provider and its tags. */
  @Internal
  public void delete(CapacityProvider provider) {
    view.delete(Keys.CAPACITY_PROVIDERS.key(provider.name()));
    setTags(ResourceName.ofCapacityProvider(provider.name()), List.of());
  }

  /**
   * Creates the counters of a cluster; at most {@code instancesMax} instances can be registered.
   */
  @Internal
  public void createCounts(String cluster, long instancesMax) {
    for (ClusterCounter tally : ClusterCounter.values()) {
      long most = tally == ClusterCounter.INSTANCES ? instancesMax : Long.MAX_VALUE;
      view.operation(Operation.createCounter(Keys.count(cluster, tally), new Counter(0, 0, most)));
    }
  }

  @Internal
  public void count(String cluster, ClusterCounter tally, long more) {
    view.add(Keys.count(cluster, tally), more);
  }

  @Internal
  public void put(String cluster, String id, ContainerInstance instance) {
    view.put(Keys.INSTANCES.key(cluster, id), Documents.write(instance));
  }

  /**
   * Creates the counters of a new instance. All its resources are free, except the ports {@code
   * taken}.
   */
  @Internal
  public void createRoom(String cluster, String id, ContainerInstance instance, List<Port> taken) {
    long cpu = instance.registered(Resource.CPU);
    long memory = instance.registered(Resource.MEMORY);
    view.operation(Operation.createCounter(Keys.freeCpu(cluster, id), new Counter(cpu, 0, cpu)));
    view.operation(
        Operation.createCounter(Keys.freeMemory(cluster, id), new Counter(memory, 0, memory)));
    taken.forEach(port -> view.put(Keys.port(cluster, id, port), SYSTEM));
  }

  /** Marks a simulated instance as connected for good. Real agents use {@link Presence}. */
  @Internal
  public void putSimulatedAgent(String cluster, String id) {
    view.put(Keys.AGENTS.key(cluster, id), Value.of("simulated"));
  }

  /** Changes the amounts of an instance; what its tasks use stays the same. */
  @Internal
  public void resizeRoom(
      String cluster, String id, ContainerInstance before, ContainerInstance after) {
    resize(
        Keys.freeCpu(cluster, id), before.registered(Resource.CPU), after.registered(Resource.CPU));
    resize(
        Keys.freeMemory(cluster, id),
        before.registered(Resource.MEMORY),
        after.registered(Resource.MEMORY));
  }

  /** The counter of an overbooked instance is negative. */
  private void resize(Key counter, long before, long after) {
    view.operation(Operation.setBounds(counter, Long.MIN_VALUE, Math.max(before, after)));
    view.add(counter, after - before);
    view.operation(Operation.setBounds(counter, 0, after));
  }

  /** Deletes the counters of an instance without tasks, so that none can be placed there. */
  @Internal
  public void deleteRoom(String cluster, String id) {
    view.delete(Keys.freeCpu(cluster, id));
    view.delete(Keys.freeMemory(cluster, id));
    view.deleteRange(Keys.PORTS.under(cluster, id));
    view.deleteRange(Keys.PLACED.under(cluster, id));
  }

  @Internal
  public void put(String cluster, Service service) {
    view.put(Keys.SERVICES.key(cluster, service.serviceName()), Documents.write(service));
  }

  void deleteService(String cluster, String name) {
    view.delete(Keys.SERVICES.key(cluster, name));
  }

  @Internal
  public void put(String cluster, String service, Target target) {
    view.put(Keys.TARGETS.key(cluster, service, target.task()), Documents.write(target));
  }

  @Internal
  public void delete(String cluster, String service, Target target) {
    view.delete(Keys.TARGETS.key(cluster, service, target.task()));
  }

  public <T> void put(Shelf<T> shelf, String name, T record) {
    view.put(shelf.key(name), Documents.write(record));
  }

  /** The same for a record that this program reads back; see {@link Documents#writeCached}. */
  @Internal
  public <T extends Record> void putCached(Shelf<T> shelf, String name, T record) {
    Key key = shelf.key(name);
    view.put(key, documents().writeCached(key, record));
  }

  public void delete(Shelf<?> shelf, String name) {
    view.delete(shelf.key(name));
  }

  /** Deletes all records on the shelf and in its folders. */
  public void deleteAll(Shelf<?> shelf) {
    view.deleteRange(shelf.range());
  }

  /** Replaces the tags of a resource. Whoever creates a resource calls this, even without tags. */
  public void setTags(ResourceName resource, List<Tag> tags) {
    Entitlement.checkTagChange(resource.kind(), tags(resource), tags);
    DrainTag.checkChange(this, resource, tags);
    if (!tags.isEmpty()) {
      view.put(Keys.tags(resource), Documents.write(new StoredTags(tags)));
    } else if (!tags(resource).isEmpty()) {
      view.delete(Keys.tags(resource));
    }
  }

  @Internal
  public void protect(Task task, TaskProtection protection) {
    view.put(Keys.PROTECTED.key(task.clusterName(), task.id()), Documents.write(protection));
  }

  @Internal
  public void unprotect(Task task) {
    view.delete(Keys.PROTECTED.key(task.clusterName(), task.id()));
  }

  @Internal
  public void put(AccountSetting setting, AccountSetting.Values values) {
    view.put(Keys.SETTINGS.key(setting.wireName()), Documents.write(values));
  }

  /** Writes a new or deregistered revision. */
  @Internal
  public void put(TaskDefinition definition) {
    view.put(
        Keys.definition(definition.family(), definition.revision()), Documents.write(definition));
  }

  @Internal
  public void setLastRevision(String family, int revision) {
    view.put(Keys.FAMILIES.key(family), Value.of(Integer.toString(revision)));
  }

  @Internal
  public void put(Webhook webhook) {
    view.put(Keys.WEBHOOKS.key(webhook.name()), Documents.write(webhook));
  }

  /** Sets the position of a webhook. */
  @Internal
  public void put(String webhook, Webhook.Progress progress) {
    view.put(Keys.POSTED.key(webhook), Documents.write(progress));
  }

  /** Sets the position of a webhook if this manager still holds {@link ClusterStore#DELIVERY}. */
  @Internal
  public void put(Lock turn, String webhook, Webhook.Progress progress) {
    view.require(turn.lease().guard());
    put(webhook, progress);
  }

  @Internal
  public void deleteWebhook(String name) {
    view.delete(Keys.WEBHOOKS.key(name));
    view.delete(Keys.POSTED.key(name));
  }

  /**
   * Makes the changes of the first items, as long as they use at most half of each limit of a
   * transaction. The rest is for what else this draft reads and writes.
   *
   * @return how many items it has changed; at least one, if there is any
   */
  @Internal
  public <T> int changeSome(List<T> items, BiConsumer<Draft, T> change) {
    TransactionSize size = TransactionSize.ZERO;
    int taken = 0;
    for (T item : items) {
      GroupView trial = new GroupView(view);
      change.accept(new Draft(trial, documents(), scheduler), item);

      size = size.plus(TransactionSize.of(trial.group()));
      if (taken > 0 && !size.plus(size).isAllowed()) {
        break;
      }
      trial.writeTo(view);
      taken++;
    }
    return taken;
  }

  /** Stops a task for a scheduler, unless it is stopping or no longer known. */
  public void stop(Task task) {
    String reason = "%s (deployment %s)".formatted(Task.STOPPED_BY_SCHEDULER, task.startedBy());
    stop(task.clusterName(), task.id(), reason);
  }

  /** The same for another reason. */
  public void stop(String cluster, String id, String reason) {
    Moment now = documents().now();
    task(cluster, id)
        .map(Versioned::value)
        .ifPresent(task -> update(task, task.progress().toStop(reason, now)));
  }

  /**
   * Stores the progress of a task, if there is any. Its resources become free once it has stopped.
   *
   * @param before as it was read
   */
  @Internal
  public void update(Task before, Task.Progress after) {
    update(before, after, TaskTotals.UNKNOWN);
  }

  /** The same with what the task has used, which is stored with its end. */
  void update(Task before, Task.Progress after, TaskTotals used) {
    if (after.equals(before.progress())) {
      return;
    }
    String cluster = before.clusterName();
    if (scheduler != null) {
      Sharing.requireNotPaused(this, cluster, scheduler);
    }
    Task task = after.isStopped() ? used.addTo(before.with(after)) : before.with(after);
    Key key = Keys.TASKS.key(cluster, task.id());
    view.put(key, documents().write(key, task));
    if (before.progress().lastStatus() != after.lastStatus()) {
      count(cluster, before.progress().lastStatus(), -1);
      count(cluster, after.lastStatus(), 1);
    }
    if (before.progress().isStopped()) {
      return;
    }
    if (after.isStopped()) {
      Charges.refund(this, view, before);
    } else {
      view.put(Charges.placedKey(task), Documents.write(Charges.updated(this, task)));
    }
  }

  private void count(String cluster, TaskStatus status, long more) {
    switch (status) {
      case PENDING -> count(cluster, ClusterCounter.PENDING, more);
      case RUNNING -> count(cluster, ClusterCounter.RUNNING, more);
      case STOPPED -> {}
    }
  }
}
