package dev.ordinal.blox;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.blox.plan.DaemonPlan;
import dev.ordinal.blox.plan.EnvironmentReview;
import dev.ordinal.blox.plan.EnvironmentService;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.Waiting;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.ServicePreemption;
import dev.ordinal.services.TaskFacts;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.workload.EnvironmentWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the daemons of each environment whose record, tasks or instances have changed.
 * Any number can run at the same time: if another copy was faster, a decision is refused.
 */
public final class DaemonReconciler implements Reconciler {

  /** The name under which this scheduler is listed. */
  public static final String SCHEDULER = "daemons";

  /** The limit of starts for one environment in one pass, so that others get their turn. */
  private static final int STARTS_MAX = 500;

  private final Engine engine;
  private final ClusterStore store;
  private final ServicePreemption preemption;
  private final Duration healthyAfter;

  /** Uses the store and the clock of {@code engine}. */
  public DaemonReconciler(Engine engine, Duration healthyAfter) {
    this.engine = engine;
    this.store = engine.store();
    this.preemption = new ServicePreemption(engine);
    this.healthyAfter = healthyAfter;
  }

  @Override
  public List<Name> all(Catalog seen) {
    return Stream.concat(
            seen.all(Environment.SHELF).stream().map(DaemonReconciler::item), waiting(seen))
        .distinct()
        .toList();
  }

  /** The environments with a recorded reason. They may have been deleted while no copy ran. */
  private static Stream<Name> waiting(Catalog seen) {
    return seen.clusters().stream()
        .flatMap(cluster -> WaitRecords.all(seen, cluster.clusterName()).stream())
        .filter(each -> each.kind() == Waiting.Kind.DAEMON)
        .map(each -> new Name(each.cluster(), each.name()));
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    Stream<String> owners =
        change.groups().stream()
            .map(Name::name)
            .filter(group -> Environment.isDaemon(group) && !group.contains("/"))
            .map(group -> group.substring(EnvironmentWorkloads.GROUP.length()));
    return Stream.concat(change.on(Environment.SHELF).stream(), owners)
        .flatMap(name -> seen.on(Environment.SHELF, name).stream())
        .map(DaemonReconciler::item)
        .toList();
  }

  private static Name item(Environment environment) {
    return new Name(environment.clusterName(), environment.name());
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    return seen.on(Environment.SHELF, item.name())
        .filter(environment -> environment.present().isPresent() && item(environment).equals(item))
        .map(environment -> reconcile(seen, environment, shares))
        .orElseGet(() -> {
          record(item, null);
          preemption.release(
              seen, new Name(item.cluster(), EnvironmentWorkloads.GROUP + item.name()));
          return Revisit.NEVER;
        });
  }

  private void record(Name item, @Nullable WaitReason reason) {
    boolean _ =
        WaitRecords.recorder(store, item.cluster(), Waiting.Kind.DAEMON)
            .record(item.name(), reason, new Moment(engine.clock().millis()));
  }

  private Revisit reconcile(Catalog seen, Environment environment, Shares shares) {
    String cluster = environment.clusterName();
    TaskFacts facts = new TaskFacts(seen, new Moment(engine.clock().millis()));
    Map<String, TaskDefinition> definitions = new HashMap<>();
    DaemonPlan plan =
        EnvironmentReview.plan(
            environment,
            arn -> definitions.computeIfAbsent(arn, _ -> definition(seen, environment, arn)),
            ReservationRows.fleetFor(seen, cluster, environment.group()).instances(),
            seen.tasks(cluster, environment.group()),
            new Health(facts.now(), healthyAfter, facts::checkTime));
    List<ItemResult> starts = start(seen, environment, plan, shares);
    boolean areStarted = starts.stream().allMatch(ItemResult.Committed.class::isInstance);
    claimRoom(seen, environment, plan);
    settle(seen, environment, plan);
    record(
        item(environment),
        starts.stream().flatMap(DaemonReconciler::refusal).findFirst().orElse(plan.reason()));
    if (!areStarted
        || starts.size() == STARTS_MAX
        || plan.stops().size() == ServicePlan.STOPS_MAX) {
      return Revisit.NEXT;
    }
    // The daemon of a draining instance waits for the tasks of others.
    boolean isSettled =
        plan.starts().isEmpty()
            && plan.stops().isEmpty()
            && !plan.isUnderway()
            && plan.failed().isEmpty()
            && definitions.values().stream()
                .noneMatch(each -> EnvironmentService.rules(environment, each).queriesLookAtTasks())
            && seen.fleet(cluster).hosting(environment.group()).stream()
                .allMatch(Instance::takesTasks);
    return isSettled ? Revisit.WITH_INSTANCES : Revisit.SOON;
  }

  private static Stream<WaitReason> refusal(ItemResult result) {
    return result instanceof ItemResult.Blocked blocked
        ? Stream.ofNullable(blocked.why().refusal())
        : Stream.empty();
  }

  private static boolean isAsSeen(Catalog now, Environment seen) {
    return now.on(Environment.SHELF, seen.name()).equals(Optional.of(seen));
  }

  private List<ItemResult> start(
      Catalog seen, Environment environment, DaemonPlan plan, Shares shares) {
    List<NewTask> tasks = new ArrayList<>();
    for (DaemonDeployment deployment : environment.deployments()) {
      TaskTemplate daemon = template(seen, environment, deployment);
      plan.starts()
          .getOrDefault(deployment.id(), new TreeMap<>())
          .forEach((instance, origin) -> {
            if (tasks.size() < STARTS_MAX && shares.has(environment.name() + "/" + instance)) {
              tasks.add(
                  new NewTask(daemon, TaskTemplate.id(origin, 0), new Where.On(List.of(instance))));
            }
          });
    }
    Round round = engine.round(environment.clusterName());
    for (NewTask task : tasks) {
      var _ =
          round.offer(
              WorkItem.of(task)
                  .onlyIf(now -> isAsSeen(now, environment))
                  .usingReservation(environment.group())
                  .arrivedAt(preemption.arrival(environment.clusterName(), environment.group())));
    }
    return round.finish();
  }

  private static TaskDefinition definition(Catalog seen, Environment environment, String arn) {
    return Sandboxes.apply(
        seen,
        environment.clusterName(),
        Entitlement.OF_DAEMON.share(),
        seen.definition(arn).orElseThrow());
  }

  private static TaskTemplate template(
      Catalog seen, Environment environment, DaemonDeployment deployment) {
    TaskDefinition definition = definition(seen, environment, deployment.taskDefinition());
    return TaskTemplate.of(
        environment.clusterName(),
        definition,
        EnvironmentService.rules(environment, definition),
        deployment.id());
  }

  /**
   * The claim includes the starts that are left to other copies, so that they keep their capacity.
   */
  private void claimRoom(Catalog seen, Environment environment, DaemonPlan plan) {
    List<String> lacking = new ArrayList<>(plan.crowded());
    plan.starts().values().forEach(places -> lacking.addAll(places.keySet()));
    TaskTemplate daemon = template(seen, environment, environment.present().orElseThrow());
    preemption.trimDaemon(seen, daemon.cluster(), daemon.rules(), !lacking.isEmpty());
    if (!plan.crowded().isEmpty()) {
      boolean _ = preemption.reserveOn(daemon, lacking, now -> isAsSeen(now, environment));
    }
  }

  /** Stores the result unless the environment has changed, as another deployment may count now. */
  private void settle(Catalog catalog, Environment seen, DaemonPlan plan) {
    List<String> failed =
        plan.failed().stream()
            .map(instance -> catalog.instanceArn(engine.realm(), seen.clusterName(), instance))
            .toList();
    Environment found = seen.found(plan.isUnderway(), failed);
    if (plan.stops().isEmpty() && found.equals(seen)) {
      return;
    }
    boolean _ =
        store.changeIf(
            now -> isAsSeen(now, seen),
            draft -> {
              plan.stops().forEach(task -> stop(draft, task));
              if (!found.equals(seen)) {
                draft.put(Environment.SHELF, seen.name(), found);
              }
            });
  }

  private static void stop(Draft draft, Task task) {
    if (task.progress().healthStatus() == HealthStatus.UNHEALTHY) {
      draft.stop(task.clusterName(), task.id(), Health.FAILED_CONTAINER_CHECKS);
    } else {
      draft.stop(task);
    }
  }
}
