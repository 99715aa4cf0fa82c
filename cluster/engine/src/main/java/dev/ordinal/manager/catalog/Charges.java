package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.GpuTask;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a launch takes, and what the task's end gives back. The task stores the CPU and memory that
 * it took from its instance. Its {@link Placed} row stores its GPUs, and the charge to its share.
 *
 * <p>Invariant: a usage counter equals the sum of the stored charges of its share.
 */
@Internal
public final class Charges {
  private Charges() {}

  /** A usage counter has no bounds, so it never refuses a refund. */
  public static Counter usageCounter(long used) {
    return new Counter(used, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The row of a new task. */
  public static Placed placed(Catalog seen, Task task, Need need) {
    String share = task.entitlement().share();
    boolean isCounted = Sharing.policy(seen, task.clusterName()).counts(share);
    return Placed.of(
        task, GpuTask.of(need), isCounted ? new Charge(share, Resources.of(need)) : null);
  }

  /** Returns the operations that add a charge to the counters of its share. */
  public static List<Operation> add(String cluster, Charge charge) {
    List<Operation> additions = new ArrayList<>();
    for (Resources.Kind kind : Resources.Kind.values()) {
      long amount = charge.amount().get(kind);
      if (amount != 0) {
        additions.add(Operation.add(Sharing.usageKey(cluster, charge.share(), kind), amount));
      }
    }
    return additions;
  }

  /** Returns whether the task's share has a quota that does not count the task yet. */
  public static boolean isUncharged(Catalog seen, Task task) {
    return Sharing.policy(seen, task.clusterName()).counts(task.entitlement().share())
        && stored(seen, task).filter(placed -> placed.charge() == null).isPresent();
  }

  /** Returns what a task adds to the usage of its share. */
  public static Charge of(Catalog seen, Task task) {
    return new Charge(task.entitlement().share(), Resources.of(taken(seen, task)));
  }

  /** Begins a group that charges a task which {@linkplain #isUncharged is uncharged}. */
  public static Group.Builder chargeLate(Catalog seen, Task task) {
    Charge charge = of(seen, task);
    Placed before = stored(seen, task).orElseThrow();
    Placed after =
        new Placed(
            before.group(), before.lastStatus(), before.desiredStatus(), before.size(), charge);
    Group.Builder group = Group.builder().read(Keys.SHARING.key(task.clusterName()));
    add(task.clusterName(), charge).forEach(group::operation);
    return group.operation(Operation.put(placedKey(task), Documents.write(after)));
  }

  public static Key placedKey(Task task) {
    return Keys.PLACED.key(task.clusterName(), task.instanceId(), task.id());
  }

  /** The row of a task that has not stopped; empty if it is missing or unreadable. */
  public static Optional<Placed> stored(Catalog seen, Task task) {
    return seen.view()
        .get(placedKey(task))
        .flatMap(row -> seen.documents().tryRead(row, Placed.class));
  }

  /** The row with the task's new status, and the same charges. */
  public static Placed updated(Catalog seen, Task task) {
    GpuTask size = task.gpuIds().isEmpty() ? null : GpuTask.of(taken(seen, task));
    return Placed.of(task, size, stored(seen, task).map(Placed::charge).orElse(null));
  }

  /** What a task has taken from its instance. The definition supplies what is not stored. */
  public static Need taken(Catalog seen, Task task) {
    Need defined =
        definition(seen, task)
            .map(definition -> Needs.of(task, definition))
            .orElseGet(() -> withoutDefinition(seen, task));
    GpuNeed gpu =
        task.gpuIds().isEmpty()
            ? defined.gpu()
            : stored(seen, task).map(Placed::size).map(GpuTask::gpu).orElse(defined.gpu());
    return new Need(defined.cpu(), defined.memory(), defined.ports(), List.of(), gpu, List.of());
  }

  /** Only the CPU and memory of {@link #taken}, which rarely needs the definition. */
  public static Resources size(Catalog seen, Task task) {
    if (task.cpu() != null && task.memory() != null) {
      return new Resources(Long.parseLong(task.cpu()), Long.parseLong(task.memory()), 0);
    }
    Need need = taken(seen, task);
    return new Resources(need.cpu(), need.memory(), 0);
  }

  /** Returns the sum of their sizes. */
  public static Resources total(Catalog seen, Collection<Task> tasks) {
    return tasks.stream().map(task -> size(seen, task)).reduce(Resources.NONE, Resources::plus);
  }

  /** Empty if its row is missing or unreadable. */
  public static Optional<TaskDefinition> definition(Catalog seen, Task task) {
    try {
      return seen.definition(task.taskDefinitionArn());
    } catch (UnreadableRowException logged) {
      return Optional.empty();
    }
  }

  private static Need withoutDefinition(Catalog seen, Task task) {
    return new Need(
        Long.parseLong(Objects.requireNonNullElse(task.cpu(), "0")),
        Long.parseLong(Objects.requireNonNullElse(task.memory(), "0")),
        seen.view()
            .scan(Keys.PORTS.under(task.clusterName(), task.instanceId()))
            .filter(row -> isOwner(task, row))
            .map(row -> InstanceRows.port(row.key()))
            .toList(),
        List.of(),
        task.gpuIds().size(),
        List.of());
  }

  /** Whether the row of a port or a GPU names this task. */
  public static boolean isOwner(Task task, Row row) {
    return row.content().equals(Value.of(task.id()));
  }

  /** Gives back what a task has taken. {@code seen} reads from {@code view}. */
  static void refund(Catalog seen, TransactionView view, Task task) {
    String cluster = task.clusterName();
    String instance = task.instanceId();
    Need need = taken(seen, task);
    stored(seen, task)
        .map(Placed::charge)
        .map(charge -> new Charge(charge.share(), charge.amount().times(-1)))
        .ifPresent(refund -> add(cluster, refund).forEach(view::operation));
    view.delete(placedKey(task));
    view.add(Keys.freeCpu(cluster, instance), need.cpu());
    view.add(Keys.freeMemory(cluster, instance), need.memory());
    for (Port port : need.ports()) {
      view.get(Keys.port(cluster, instance, port))
          .filter(row -> isOwner(task, row))
          .ifPresent(row -> view.delete(row.key()));
    }
    Gpus.release(view, task, need.gpu());
  }
}
