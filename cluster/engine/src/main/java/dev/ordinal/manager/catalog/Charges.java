package dev.ordinal.manager.catalog;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.GpuTask;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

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
  static Counter usageCounter(long used) {
    return new Counter(used, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The tasks with the size that the launch takes, even if their scheduler has written another. */
  static List<Task> recordedIn(List<Task> places, Need need) {
    String cpu = Long.toString(need.cpu());
    String memory = Long.toString(need.memory());
    List<Task> sized = new ArrayList<>(places);
    sized.replaceAll(task -> task.withSize(cpu, memory));
    return List.copyOf(sized);
  }

  /** The row of a new task. */
  static Placed placed(Catalog seen, Task task, Need need) {
    String share = task.entitlement().share();
    boolean isCounted = Sharing.policy(seen, task.clusterName()).counts(share);
    return Placed.of(
        task, GpuTask.of(need), isCounted ? new Charge(share, Resources.of(need)) : null);
  }

  /**
   * Makes the store refuse {@code group} at a ceiling, during a pause, or if the policy has
   * changed. Guards do not see the operations of their own group, so they cover all launches
   * together.
   *
   * @param launches of one cluster
   * @return the additions to usage counters
   */
  static List<Operation> admit(Catalog seen, List<Launch> launches, Group.Builder group) {
    if (launches.isEmpty()) {
      return List.of();
    }
    String cluster = launches.getFirst().task().clusterName();
    Key key = Keys.SHARING.key(cluster);
    group.read(new Group.ReadKey(key, seen.view().order()));
    SharingPolicy policy = Sharing.policy(seen, cluster);
    Map<String, Resources> totals = new TreeMap<>();
    for (Launch launch : launches) {
      Entitlement who = launch.task().entitlement();
      if (policy.isPaused(who.scheduler())) {
        group.require(Guard.absent(key)); // Never holds.
      }
      if (policy.counts(who.share())) {
        totals.merge(who.share(), Resources.of(launch.need()), Resources::plus);
      }
    }
    List<Operation> additions = new ArrayList<>();
    totals.forEach((share, total) ->
        additions.addAll(
            add(cluster, share, total, policy.quota(share).ceiling(), group::require)));
    return additions;
  }

  /**
   * The additions to a share's counters. {@code guards} gets what keeps them within the ceiling.
   */
  static List<Operation> add(
      String cluster, String share, Resources amount, Resources ceiling, Consumer<Guard> guards) {
    List<Operation> additions = new ArrayList<>();
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (amount.get(kind) != 0) {
        Key counter = Sharing.usageKey(cluster, share, kind);
        additions.add(Operation.add(counter, amount.get(kind)));
        if (ceiling.get(kind) < Resources.NO_LIMIT) {
          guards.accept(Guard.counterAtMost(counter, ceiling.get(kind) - amount.get(kind)));
        }
      }
    }
    return additions;
  }

  static Alternative addedTo(Alternative launch, List<Operation> charges) {
    if (charges.isEmpty()) {
      return launch;
    }
    List<Operation> operations = new ArrayList<>(launch.operations());
    operations.addAll(charges);
    return new Alternative(launch.guards(), operations);
  }

  static Key placedKey(Task task) {
    return Keys.PLACED.key(task.clusterName(), task.instanceId(), task.id());
  }

  /** The row of a task that has not stopped; empty if it is missing or unreadable. */
  static Optional<Placed> stored(Catalog seen, Task task) {
    return seen.view()
        .get(placedKey(task))
        .flatMap(row -> seen.documents().tryRead(row, Placed.class));
  }

  /** The row with the task's new status, and the same charges. */
  static Placed updated(Catalog seen, Task task) {
    GpuTask size = task.gpuIds().isEmpty() ? null : GpuTask.of(taken(seen, task));
    return Placed.of(task, size, stored(seen, task).map(Placed::charge).orElse(null));
  }

  /** What a task has taken from its instance. The definition supplies what is not stored. */
  static Need taken(Catalog seen, Task task) {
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
  static Resources size(Catalog seen, Task task) {
    if (task.cpu() != null && task.memory() != null) {
      return new Resources(Long.parseLong(task.cpu()), Long.parseLong(task.memory()), 0);
    }
    Need need = taken(seen, task);
    return new Resources(need.cpu(), need.memory(), 0);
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
  static boolean isOwner(Task task, Row row) {
    return row.content().equals(Value.of(task.id()));
  }

  /** Gives back what a task has taken. {@code seen} reads from {@code view}. */
  static void refund(Catalog seen, TransactionView view, Task task) {
    String cluster = task.clusterName();
    String instance = task.instanceId();
    Need need = taken(seen, task);
    stored(seen, task)
        .map(Placed::charge)
        .ifPresent(charge ->
            add(
                    cluster,
                    charge.share(),
                    charge.amount().times(-1),
                    Resources.UNLIMITED,
                    view::require)
                .forEach(view::operation));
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
