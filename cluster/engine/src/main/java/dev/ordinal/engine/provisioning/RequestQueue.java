package dev.ordinal.engine.provisioning;

import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.QueueForecast;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Reads the waiting tasks of {@code RunTask} from one catalog, as a {@link Backlog}. */
public final class RequestQueue {
  public static final QueueSpec SPEC = QueueSpec.of(Entitlement.RUN_TASK, WaitingUnit.OWNER_PREFIX);

  private final Catalog seen;
  private final String cluster;
  private final Backlog backlog = new Backlog();
  private final SequencedMap<String, WaitingUnit> byOwner = new LinkedHashMap<>();
  private final Map<WaitingUnit, WaitReason> invalid = new LinkedHashMap<>();

  /** Units of one kind are placed alike, so the template of one serves for all. */
  private record Kind(String shape, int tasks, List<PlacementStrategy> strategies) {}

  private record Placement(Shape shape, Rules rules) {}

  /** Says why a unit has no place. The reason is found on request. */
  public record Wait(WaitingUnit unit, Supplier<WaitReason> reason) {}

  public RequestQueue(Catalog seen, String cluster) {
    this.seen = seen;
    this.cluster = cluster;
    Map<Kind, Placement> known = new HashMap<>();
    long sinceMillis = Long.MAX_VALUE;
    for (WaitingUnit unit : WaitingUnit.all(seen, cluster).reversed()) {
      // The clocks of managers may differ, so no unit counts as younger than a later one.
      sinceMillis = Math.min(sinceMillis, unit.since().millis());
      byOwner.putFirst(unit.owner(), unit);
      try {
        backlog.put(entry(unit, new Moment(sinceMillis), known));
      } catch (EcsException notValid) {
        reject(unit, notValid);
      }
    }
  }

  private Backlog.Entry entry(WaitingUnit unit, Moment since, Map<Kind, Placement> known) {
    UnplacedTask first = unit.rows().getFirst();
    int tasks = unit.rows().size();
    Placement placement =
        known.computeIfAbsent(
            new Kind(first.ticket().shape(), tasks, first.placement().strategies()),
            _ -> {
              PreemptionRequest request = unit.request(seen);
              return new Placement(request.shape(), request.template().rules());
            });
    return new Backlog.Entry(
        new WaitingWork(
            unit.owner(), placement.shape, tasks, new Arrival(since, first.ticket().sequence(), 0)),
        placement.rules.inGroup(first.task().group()),
        first.task().taskDefinitionArn(),
        0);
  }

  /** Takes a unit out of the backlog because it can never start. */
  public void reject(WaitingUnit unit, RuntimeException why) {
    backlog.remove(unit.owner());
    invalid.put(unit, new WaitReason.Invalid(String.valueOf(why.getMessage())));
  }

  public Map<WaitingUnit, WaitReason> invalid() {
    return Collections.unmodifiableMap(invalid);
  }

  public Backlog backlog() {
    return backlog;
  }

  /** Returns all units, the oldest first. */
  public Collection<WaitingUnit> units() {
    return Collections.unmodifiableCollection(byOwner.values());
  }

  public WaitingUnit unit(String owner) {
    return Objects.requireNonNull(byOwner.get(owner));
  }

  public Optional<PreemptionRequest> request(WaitingWork work) {
    return Optional.of(unit(work.owner()).request(seen));
  }

  /** Returns the tasks that have no place, by ID, in the order of the queue. */
  public SequencedMap<String, Wait> forecast(Moment now) {
    List<Wait> waits = new ArrayList<>();
    new QueueForecast(seen, cluster, now, SPEC, backlog, this::request)
        .byOwner()
        .forEach((owner, prediction) -> {
          if (prediction.isBlocked()) {
            waits.add(new Wait(unit(owner), () -> prediction.reason().orElseThrow()));
          }
        });
    invalid.forEach((unit, why) -> waits.add(new Wait(unit, () -> why)));

    SequencedMap<String, Wait> byTask = new LinkedHashMap<>();
    waits.forEach(wait -> wait.unit.rows().forEach(row -> byTask.put(row.task().id(), wait)));
    return byTask;
  }
}
