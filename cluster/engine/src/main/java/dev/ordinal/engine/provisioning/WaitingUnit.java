package dev.ordinal.engine.provisioning;

import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A unit is one waiting task of {@code RunTask}, or those that must start together. */
public final class WaitingUnit {
  /** The owner of a unit's reservations is this text and the unit's name. */
  static final String OWNER_PREFIX = Entitlement.RUN_TASK + ":";

  private final List<UnplacedTask> rows;

  private WaitingUnit(List<UnplacedTask> rows) {
    this.rows = List.copyOf(rows);
  }

  /** Returns the units that wait in a cluster, the oldest first. */
  static List<WaitingUnit> all(Catalog seen, String cluster) {
    Map<String, List<UnplacedTask>> units = new LinkedHashMap<>();
    for (UnplacedTask row : UnplacedRows.waiting(seen, cluster)) {
      units.computeIfAbsent(row.ticket().unit(), _ -> new ArrayList<>(1)).add(row);
    }
    return units.values().stream()
        .map(WaitingUnit::new)
        .sorted(Comparator.comparingLong(unit -> unit.first().ticket().sequence()))
        .toList();
  }

  /** Returns the {@linkplain UnplacedTask.Ticket#shape shape} of these tasks. */
  static String shapeOf(TaskTemplate tasks, UnplacedTask.Placement placement) {
    Rules rules = tasks.rules();
    List<Object> parts =
        List.of(
            tasks.definition().taskDefinitionArn(),
            Needs.of(tasks.definition()),
            placement.constraints(),
            rules.lookAtTasks() ? rules.group() : "",
            tasks.entitlement(),
            tasks.endMillis(new Moment(0)));
    return TaskTemplate.id(parts + Objects.toString(tasks.options().capacityProviderName(), ""), 0);
  }

  public List<UnplacedTask> rows() {
    return rows;
  }

  private UnplacedTask first() {
    return rows.getFirst();
  }

  private String name() {
    return first().ticket().unit();
  }

  public String owner() {
    return OWNER_PREFIX + name();
  }

  public Moment since() {
    return first().task().createdAt();
  }

  /** Whether no task has left the queue or changed. */
  public boolean isAsIn(Catalog now) {
    return rows.stream()
        .allMatch(row ->
            UnplacedRows.waiting(now, row.task().clusterName(), row.task().id())
                .equals(Optional.of(row)));
  }

  /**
   * Returns the item that starts the tasks, and takes them out of the queue.
   *
   * @throws EcsException if their definition is gone
   */
  public WorkItem item(Catalog seen, List<String> places, boolean isFixed) {
    List<NewTask> tasks = new ArrayList<>();
    for (UnplacedTask row : rows) {
      Where where = new Where.Planned(places.get(tasks.size()), isFixed);
      tasks.add(new NewTask(template(seen, row), row.task().id(), where));
    }
    return WorkItem.of(name(), tasks)
        .onlyIf(this::isAsIn)
        .writing((draft, _) -> rows.forEach(row -> UnplacedRows.dequeue(draft, row.task())))
        .usingReservation(owner());
  }

  public PreemptionRequest request(Catalog seen) {
    return new PreemptionRequest(
        owner(), template(seen, first()), rows.size(), true, Where.BEST, this::isAsIn);
  }

  /** An accepted task also starts if its definition has been deregistered since. */
  private static TaskTemplate template(Catalog seen, UnplacedTask row) {
    Task task = row.task();
    TaskSetup setup = task.setup();
    UnplacedTask.Placement placement = row.placement();
    TaskDefinition definition =
        seen.definition(task.taskDefinitionArn())
            .orElseThrow(() -> EcsException.client("its task definition is missing"));
    return new TaskTemplate(
            task.clusterName(),
            definition,
            ProviderRows.restrict(
                seen,
                task.clusterName(),
                PlacementRules.of(
                    task.group(), definition, placement.constraints(), placement.strategies()),
                Optional.ofNullable(setup.capacityProviderName()).stream().toList()),
            task.overrides(),
            task.startedBy(),
            false,
            new TaskOptions(
                setup.launchType(),
                setup.platformVersion(),
                setup.capacityProviderName(),
                setup.enableExecuteCommand(),
                placement.subnets(),
                placement.securityGroups(),
                row.tags(),
                setup.request().waitingSince(task.createdAt())),
            task.entitlement())
        .inSandbox(seen);
  }
}
