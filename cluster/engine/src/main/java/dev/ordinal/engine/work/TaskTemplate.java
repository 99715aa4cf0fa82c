package dev.ordinal.engine.work;

import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.TaskChecks;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.placement.DefinitionRules;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds what new tasks have in common.
 *
 * @param cluster its name
 * @param definition with the resources of the overrides, and the confinement and role that the tags
 *     confirm
 * @param rules with the group of the tasks
 * @param overrides with an entry for each container, as clients expect
 * @param looksAtTasks whether a start is refused if the instance's tasks have changed since the
 *     choice
 * @param entitlement with what the tags of the options set
 */
public record TaskTemplate(
    String cluster,
    TaskDefinition definition,
    Rules rules,
    Task.Overrides overrides,
    @Nullable String startedBy,
    boolean looksAtTasks,
    TaskOptions options,
    Entitlement entitlement) {
  private static final int OVERRIDES_LENGTH_MAX = 8_192;
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  /** Throws {@link EcsException} if the overrides do not fit the definition. */
  public TaskTemplate {
    entitlement = entitlement.with(options.tags());
    var _ = limits(options, entitlement, TaskLimits.NONE);
    overrides = complete(overrides, definition);
    TaskDefinition registered = definition;
    definition = registered.with(overrides);
    if (!definition.equals(registered)) {
      DefinitionRules.checkResources(definition);
    }
    definition = Confinement.apply(options.tags(), definition);
    definition = TaskRole.apply(options.tags(), overrides, definition);
  }

  /** Creates a template without options, with the default precedence and share of the group. */
  public TaskTemplate(
      String cluster,
      TaskDefinition definition,
      Rules rules,
      Task.Overrides overrides,
      @Nullable String startedBy,
      boolean looksAtTasks) {
    this(
        cluster,
        definition,
        rules,
        overrides,
        startedBy,
        looksAtTasks,
        TaskOptions.NONE,
        Entitlement.ofGroup(rules.group()));
  }

  /** Creates a template without overrides. */
  public static TaskTemplate of(
      String cluster, TaskDefinition definition, Rules rules, @Nullable String startedBy) {
    return new TaskTemplate(
        cluster, definition, rules, new Task.Overrides(List.of(), null), startedBy, false);
  }

  public TaskTemplate with(Task.Overrides others) {
    return new TaskTemplate(
        cluster, definition, rules, others, startedBy, looksAtTasks, options, entitlement);
  }

  public TaskTemplate with(TaskOptions others) {
    return new TaskTemplate(
        cluster, definition, rules, overrides, startedBy, looksAtTasks, others, entitlement);
  }

  public TaskTemplate with(Entitlement other) {
    return new TaskTemplate(
        cluster, definition, rules, overrides, startedBy, looksAtTasks, options, other);
  }

  /** Returns the template for the instances that can enforce the sandbox of its share. */
  public TaskTemplate inSandbox(Catalog seen) {
    return Sandboxes.of(seen, cluster, entitlement.share())
        .map(sandbox ->
            new TaskTemplate(
                cluster,
                sandbox.applyTo(definition),
                rules,
                overrides,
                startedBy,
                looksAtTasks,
                options,
                entitlement))
        .orElse(this);
  }

  public TaskTemplate lookingAtTasks() {
    return new TaskTemplate(
        cluster, definition, rules, overrides, startedBy, true, options, entitlement);
  }

  /** Returns whether any change of the instance's tasks can make the choice wrong. */
  public boolean dependsOnTasks() {
    return looksAtTasks || rules.queries().stream().anyMatch(InstanceQuery::looksAtTasks);
  }

  private static Task.Overrides complete(Task.Overrides asked, TaskDefinition definition) {
    List<Task.Overrides.OfContainer> given = asked.containerOverrides();
    List<String> names =
        definition.containerDefinitions().stream().map(ContainerDefinition::name).toList();
    for (Task.Overrides.OfContainer each : given) {
      if (each.environment() != null) {
        DefinitionRules.checkVariables(each.environment());
      }
      if (!names.contains(String.valueOf(each.name()))) {
        throw EcsException.invalid(
            "Override for container named %s is not a container in the TaskDefinition.",
            each.name());
      }
    }
    // The entries that are added below must not count when the result is checked again.
    List<Task.Overrides.OfContainer> said =
        given.stream().filter(each -> !each.equals(unchanged(each.name()))).toList();
    if (!said.isEmpty() && MAPPER.writeValueAsString(said).length() > OVERRIDES_LENGTH_MAX) {
      throw EcsException.invalid("Overrides have at most %d characters.", OVERRIDES_LENGTH_MAX);
    }
    List<Task.Overrides.OfContainer> all = new ArrayList<>(given);
    for (String name : names) {
      if (given.stream().noneMatch(each -> name.equals(each.name()))) {
        all.add(unchanged(name));
      }
    }
    return asked.with(all);
  }

  private static Task.Overrides.OfContainer unchanged(@Nullable String container) {
    return new Task.Overrides.OfContainer(container, null, null);
  }

  /**
   * Derives the ID of the {@code index}th thing that {@code origin} creates. The same text always
   * gives the same ID, so nothing is created twice.
   */
  public static String id(String origin, int index) {
    return UUID.nameUUIDFromBytes((origin + "/" + index).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** Holds the state and the time in which tasks are created. */
  public record Occasion(Catalog seen, ArnFormat arns, Moment now) {}

  /**
   * Returns the launch of the task with this ID on one of {@code instances}, the best first.
   *
   * @param need that of the definition
   */
  public Launch launch(String id, List<String> instances, Need need, Occasion occasion) {
    // Only what runs on the first one is guarded.
    List<String> allowed = dependsOnTasks() ? instances.subList(0, 1) : instances;
    return new Launch(
        allowed.stream()
            .map(instance -> task(id, instance, need, occasion))
            .map(task -> TaskChecks.addTo(task, definition, occasion.seen()))
            .toList(),
        need,
        rules.distinctInstance(),
        dependsOnTasks(),
        options.tags());
  }

  /** Returns the task with this ID as it waits for capacity. */
  public Task unplaced(String id, Occasion occasion) {
    return task(id, null, Needs.of(definition), occasion);
  }

  /**
   * Returns whether the task with this ID exists, with or without an instance.
   *
   * @throws EcsException if a different request with the same token has created it
   */
  public boolean exists(Catalog seen, String id) {
    TaskRequest request = options.request();
    Optional<Versioned<Task>> found = UnplacedRows.anyTask(seen, cluster, id);
    found.ifPresent(
        task -> task.value().requireSameRequest(request == null ? null : request.clientToken()));
    return found.isPresent();
  }

  /** A task that has waited keeps its ARNs, even if their format has changed since. */
  private List<Container> containers(String id, Occasion occasion) {
    TaskRequest request = options.request();
    Optional<UnplacedTask> waiting =
        request == null || request.waitedSince() == null
            ? Optional.empty()
            : UnplacedRows.waiting(occasion.seen(), cluster, id);
    if (waiting.isPresent()) {
      return waiting.get().task().progress().containers();
    }
    ArnFormat arns = occasion.arns();
    String arn = arns.task(cluster, id);
    List<Container> containers = new ArrayList<>();
    for (ContainerDefinition container : definition.containerDefinitions()) {
      containers.add(
          pending(container, arns.container(cluster, id, id(id, containers.size())), arn));
    }
    return containers;
  }

  private Task task(String id, @Nullable String instance, Need need, Occasion occasion) {
    ArnFormat arns = occasion.arns();
    List<Container> containers = containers(id, occasion);
    Optional<ContainerInstance> host =
        instance == null ? Optional.empty() : occasion.seen().instance(cluster, instance);
    TaskSetup setup =
        options.setup(
            "awsvpc".equals(definition.networkMode()) ? id(id + "/network", 0) : null,
            host.map(ContainerInstance::attributes).orElse(List.of()),
            host.flatMap(each ->
                NoEffect.on(each, definition, options.securityGroups(), overrides.taskRoleArn())),
            entitlement.equals(Entitlement.ofGroup(rules.group())) ? null : entitlement,
            limits(occasion.seen()));
    return new Task(
        containers.getFirst().taskArn(),
        arns.realm().arn(Realm.Kind.CLUSTER, cluster),
        definition.taskDefinitionArn(),
        host.map(ContainerInstance::containerInstanceArn)
            .orElseGet(
                () -> instance == null ? Task.NO_INSTANCE : arns.instance(cluster, instance)),
        overrides,
        startedBy,
        rules.group(),
        occasion.now(),
        Long.toString(need.cpu()),
        Long.toString(need.memory()),
        Task.Progress.begun(containers),
        Sandboxes.of(occasion.seen(), cluster, entitlement.share())
            .map(each -> each.mark(setup))
            .orElse(setup));
  }

  /** Returns when a task that is launched at this time will have ended; see {@link Overruns}. */
  public long endMillis(Moment launch) {
    return Overruns.endMillis(launch, limits(options, entitlement, TaskLimits.NONE), definition);
  }

  /** Returns the shape of this many such tasks that start together. */
  public Shape shape(Where where, int together) {
    return new Shape(
        entitlement,
        Needs.of(definition),
        Where.rules(where, rules),
        together,
        endMillis(new Moment(0)));
  }

  private TaskLimits limits(Catalog seen) {
    return limits(options, entitlement, LimitRows.of(seen, cluster).ofTasks());
  }

  /** Services and daemons have none. They must go on serving while their agent is cut off. */
  private static TaskLimits limits(TaskOptions options, Entitlement who, TaskLimits defaults) {
    return who.runsToEnd()
        ? WorkOptions.ofTask(options.tags()).limits().or(defaults)
        : TaskLimits.NONE;
  }

  private static Container pending(ContainerDefinition container, String arn, String taskArn) {
    return new Container(
        arn,
        taskArn,
        container.name(),
        TaskStatus.PENDING,
        null,
        null,
        List.of(),
        new Container.Spec(
            container.image(),
            String.valueOf(container.cpu()),
            Objects.toString(container.memory(), null),
            Objects.toString(container.memoryReservation(), null),
            null),
        Container.Observed.of(HealthStatus.UNKNOWN));
  }
}
