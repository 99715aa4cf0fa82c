package dev.ordinal.manager.api;

import com.google.common.base.Strings;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.planning.PlacementExplanation;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.TaskRoles;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that start tasks. */
record LaunchCalls(ApiContext site, TaskRequests requests) {
  private static final int STARTED_MAX = 10;
  private static final int TEXT_MAX = 255;
  private static final int NETWORK_LENGTH_MAX = 4_096;
  private static final Pattern STARTED_BY = Pattern.compile("\\P{Cc}{0,128}");

  /** A request to start tasks, on any instances or on the given ones. */
  record Run(
      @Nullable String cluster,
      @Nullable String taskDefinition,
      Task.@Nullable Overrides overrides,
      @Nullable Integer count,
      @Nullable String startedBy,
      @Nullable String group,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable List<PlacementStrategy> placementStrategy,
      @Nullable List<String> containerInstances,
      @Nullable List<Tag> tags,
      @Nullable String propagateTags,
      boolean enableECSManagedTags,
      boolean enableExecuteCommand,
      @Nullable String launchType,
      @Nullable List<CapacityProviderStrategy> capacityProviderStrategy,
      @Nullable String platformVersion,
      @Nullable Kept networkConfiguration,
      @Nullable String referenceId,
      @Nullable String clientToken) {}

  TaskCalls.Tasks run(Run asked, ApiRequest request) {
    int count = asked.count() == null ? 1 : asked.count();
    if (count < 1 || count > STARTED_MAX) {
      throw EcsException.invalid("count is 1 to %d, not %d.", STARTED_MAX, count);
    }
    return runAtOnce(asked, count, request).orElseGet(() -> run(asked, count, request));
  }

  /**
   * The usual case: all tasks fit at the first attempt. A random placement needs no current state,
   * because the commit checks all that it relies on. A strategy does, to count every earlier task.
   */
  private Optional<TaskCalls.Tasks> runAtOnce(Run asked, int count, ApiRequest request) {
    boolean isRandom =
        ApiRequest.orEmpty(asked.placementStrategy()).stream()
            .allMatch(strategy -> "random".equals(strategy.type()));
    Premises premises = new Premises(isRandom ? site.store().latest() : site.store().current());
    List<LaunchPart> parts;
    try {
      parts = parts(asked, count, request, premises, premises);
    } catch (EcsException perhapsOutdated) {
      return Optional.empty();
    }
    if (parts.size() > 1) {
      return Optional.empty();
    }
    TaskTemplate tasks = parts.getFirst().tasks();
    List<Tag> tags = tasks.options().tags();
    return requests
        .tryStart(premises, tasks, parts.getFirst().ids())
        .map(started -> started.stream().map(task -> DescribedTask.of(task, tags)).toList())
        .map(described -> new TaskCalls.Tasks(described, List.of()));
  }

  private TaskCalls.Tasks run(Run asked, int count, ApiRequest request) {
    Catalog seen = site.store().current();
    List<LaunchPart> parts = parts(asked, count, request, seen, Archive.including(seen));
    List<TaskCalls.Tasks> answers =
        parts.stream().map(part -> run(asked, part, seen, parts.size() == 1)).toList();
    return new TaskCalls.Tasks(
        answers.stream().flatMap(each -> each.tasks().stream()).toList(),
        answers.stream().flatMap(each -> each.failures().stream()).toList());
  }

  /** Checks the request, and divides its tasks. {@code known} has those of earlier requests. */
  private List<LaunchPart> parts(
      Run asked, int count, ApiRequest request, Catalog seen, Catalog known) {
    TaskTemplate tasks = template(asked, request.rights(), seen);
    return LaunchPart.of(
        seen,
        tasks,
        strategy(asked, tasks.cluster(), seen),
        ids(asked, count, request, known),
        isGang(asked));
  }

  private static List<CapacityProviderStrategy> strategy(Run asked, String cluster, Catalog seen) {
    return seen.settings(cluster)
        .strategyFor(TaskCalls.launchType(asked.launchType()), asked.capacityProviderStrategy());
  }

  private TaskCalls.Tasks run(Run asked, LaunchPart part, Catalog seen, boolean isWhole) {
    TaskTemplate tasks = part.tasks();
    List<String> ids = part.ids();
    boolean together = isGang(asked);
    if (mayWait(asked, tasks, seen)) {
      return runOrWait(asked, tasks, ids, together);
    }
    TaskRequests.Started started = requests.start(tasks, ids, together);
    if (isWhole
        && started.tasks().isEmpty()
        && started.unplaced().stream()
            .allMatch(each -> each.instances().isEmpty() && each.refusal() == null)) {
      throw EcsException.invalid("No Container Instances were found in your cluster.");
    }
    return answer(asked, started);
  }

  /**
   * On Amazon ECS, these requests do not fail for a lack of capacity. So their clients hardly
   * retry. All parts of a request may wait if one of its providers allows that.
   */
  private static boolean mayWait(Run asked, TaskTemplate tasks, Catalog seen) {
    List<String> providers = CapacityProviderStrategy.names(strategy(asked, tasks.cluster(), seen));
    if (LimitRows.of(seen, tasks.cluster()).alwaysWaits()) {
      return true;
    } else if (providers.isEmpty()) {
      return "FARGATE".equals(tasks.options().launchType());
    }
    return !Collections.disjoint(providers, CapacityProvider.BUILT_IN)
        || providers.stream()
            .flatMap(name -> seen.capacityProvider(name).stream())
            .anyMatch(CapacityProvider::hasManagedScaling);
  }

  private TaskCalls.Tasks runOrWait(
      Run asked, TaskTemplate tasks, List<String> ids, boolean together) {
    UnplacedTask.Placement placement =
        new UnplacedTask.Placement(
            ApiRequest.orEmpty(asked.placementConstraints()),
            ApiRequest.orEmpty(asked.placementStrategy()),
            tasks.options().subnets(),
            tasks.options().securityGroups());
    TaskRequests.Started started = requests.startOrWait(tasks, placement, ids, together);
    TaskCalls.Tasks answer = answer(asked, started);
    if (started.unplaced().isEmpty()) {
      return answer;
    }
    String cluster = tasks.cluster();
    Failure full =
        new Failure(
            site.realm().arn(Realm.Kind.CLUSTER, cluster),
            "QUEUE_FULL",
            ("At most %d tasks may wait for capacity in the cluster %s. Try again later, or raise"
                    + " the limit with 'ordinal cluster limits --waiting-max N'.")
                .formatted(LimitRows.of(site.store().latest(), cluster).waitingMax(), cluster));
    return new TaskCalls.Tasks(
        answer.tasks(), Stream.concat(Stream.of(full), answer.failures().stream()).toList());
  }

  TaskCalls.Tasks startOn(Run asked, ApiRequest request) {
    List<String> instances =
        ApiRequest.given(asked.containerInstances(), "containerInstances", STARTED_MAX);
    Catalog seen = site.store().current();
    TaskTemplate tasks = template(asked, request.rights(), seen);
    SequencedMap<String, String> places = new LinkedHashMap<>();
    for (String id : ids(asked, instances.size(), request, Archive.including(seen))) {
      places.put(id, InstanceCalls.id(asked.cluster(), instances.get(places.size())));
    }
    return answer(asked, requests.startOn(tasks, places, isGang(asked)));
  }

  private static boolean isGang(Run asked) {
    return ApiRequest.orEmpty(asked.tags()).contains(Tags.TOGETHER);
  }

  /** The IDs of the tasks. Requests with the same token start the same tasks. */
  private List<String> ids(Run asked, int count, ApiRequest request, Catalog seen) {
    if (Strings.isNullOrEmpty(asked.clientToken())) {
      return IntStream.range(0, count).mapToObj(request::newId).toList();
    }
    String cluster = Cluster.nameIn(asked.cluster());
    // Release 0.2.0 derived the IDs from the definition too, and its tasks must not start again.
    String former = "run/%s/%s/%s".formatted(cluster, asked.taskDefinition(), asked.clientToken());
    String origin =
        teamOf(asked, request.rights().in(cluster))
            + (seen.task(cluster, TaskTemplate.id(former, 0)).isPresent()
                ? former
                : "token/%s/%s".formatted(cluster, asked.clientToken()));
    List<String> possible =
        IntStream.range(0, STARTED_MAX).mapToObj(index -> TaskTemplate.id(origin, index)).toList();
    ClientToken token = ApiRequest.clientToken(asked.clientToken(), asked);
    for (String id : possible) {
      seen.task(cluster, id).ifPresent(task -> task.value().requireSameRequest(token));
      // The launch itself makes sure that its IDs are not among these, so they are no premise.
      UnplacedRows.find(site.store().latest(), cluster, id)
          .ifPresent(row -> row.value().task().requireSameRequest(token));
    }
    return possible.subList(0, count);
  }

  /** Each team has its own tokens. */
  private static String teamOf(Run asked, Ownership caller) {
    return caller.isOfTeam()
        ? caller.shareOf(Entitlement.OF_REQUEST.with(ApiRequest.orEmpty(asked.tags())).share())
            + "@"
        : "";
  }

  private TaskCalls.Tasks answer(Run asked, TaskRequests.Started started) {
    String cluster = Cluster.nameIn(asked.cluster());
    Catalog now = Archive.including(site.store().latest());
    List<Versioned<Task>> tasks =
        started.tasks().stream()
            .flatMap(id -> UnplacedRows.anyTask(now, cluster, id).stream())
            .toList();
    return new TaskCalls.Tasks(
        tasks.stream().map(task -> DescribedTask.withTags(task, now)).toList(),
        failures(now, cluster, started.unplaced()));
  }

  /** A pause, a ceiling or a rival is a failure of the cluster; the others belong to instances. */
  private List<Failure> failures(Catalog now, String cluster, List<NoPlace> unplaced) {
    List<Failure> failures = new ArrayList<>();
    String arn = site.realm().arn(Realm.Kind.CLUSTER, cluster);
    unplaced.stream()
        .map(NoPlace::refusal)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(why ->
            failures.add(
                new Failure(
                    arn,
                    switch (why) {
                      case WaitReason.Paused _ -> "PAUSED";
                      case WaitReason.Behind _ -> "RESOURCE:CPU";
                      default -> "QUOTA";
                    },
                    WaitWords.line(why))));
    PlacementExplanation places =
        PlacementExplanation.of(
            now, unplaced.stream().filter(each -> each.refusal() == null).toList());
    places
        .reasons()
        .forEach((instance, reason) ->
            failures.add(
                new Failure(
                    now.instanceArn(site.realm(), cluster, instance),
                    reason,
                    places.details().get(instance))));
    return failures;
  }

  private static TaskTemplate template(Run asked, Rights rights, Catalog seen) {
    String startedBy = asked.startedBy();
    if (startedBy != null && !STARTED_BY.matcher(startedBy).matches()) {
      throw EcsException.invalid(
          "startedBy has at most 128 characters, and no control characters.");
    }
    String cluster = seen.activeCluster(asked.cluster());
    TaskDefinition definition =
        seen.usableDefinition(ApiRequest.given(asked.taskDefinition(), "taskDefinition"));
    Ownership caller = rights.in(cluster);
    TaskTemplate plain =
        TaskTemplate.of(cluster, definition, rules(asked, definition), startedBy)
            .with(Entitlement.OF_REQUEST);
    // The overrides come first, because a confinement among the options fixes the size.
    TaskTemplate tasks =
        (asked.overrides() == null ? plain : plain.with(asked.overrides()))
            .with(options(asked, caller, definition, seen));
    DefinitionRights.requireUse(rights, tasks.definition());
    caller.requireMachine(definition, false);
    caller.requireGroup(tasks.rules().group());
    caller.requireUse(Entitlement.OF_REQUEST, tasks.entitlement());
    Sandboxes.check(seen, cluster, tasks.entitlement().share(), tasks.definition());
    VolumeRows.check(
        seen,
        cluster,
        VolumeUse.of(tasks.entitlement().share(), caller.isOfTeam(), definition),
        List.of());
    return tasks.inSandbox(seen);
  }

  private static TaskOptions options(
      Run asked, Ownership caller, TaskDefinition definition, Catalog seen) {
    String cluster = caller.cluster();
    Tags.Propagation from =
        ApiRequest.constant(Tags.Propagation.class, asked.propagateTags(), Tags.Propagation.NONE);
    if (from == Tags.Propagation.SERVICE) {
      throw EcsException.invalid(
          "propagateTags is TASK_DEFINITION or NONE here: the task has no service.");
    }
    List<Tag> inherited =
        seen.inheritedTags(cluster, null, definition, from, asked.enableECSManagedTags());
    return new TaskOptions(
        TaskCalls.launchType(asked.launchType()),
        text(asked.platformVersion(), "platformVersion"),
        strategy(asked, cluster, seen).stream()
            .findFirst()
            .map(CapacityProviderStrategy::name)
            .orElse(null),
        asked.enableExecuteCommand(),
        network(asked, "subnets"),
        network(asked, "securityGroups"),
        TaskRoles.addTo(
            Confinements.addTo(
                Tags.with(inherited, ApiRequest.orEmpty(asked.tags())), seen, caller),
            asked.overrides(),
            seen),
        new TaskRequest(
            ApiRequest.clientToken(asked.clientToken(), asked),
            text(asked.referenceId(), "referenceId"),
            asked.networkConfiguration()));
  }

  private static List<String> network(Run asked, String field) {
    Kept network = asked.networkConfiguration();
    if (network == null) {
      return List.of();
    } else if (network.toString().length() > NETWORK_LENGTH_MAX) {
      throw EcsException.invalid(
          "networkConfiguration has at most %d characters.", NETWORK_LENGTH_MAX);
    }
    return network
        .json()
        .path("awsvpcConfiguration")
        .path(field)
        .valueStream()
        .map(each -> each.asString(""))
        .toList();
  }

  private static @Nullable String text(@Nullable String value, String field) {
    if (value != null && value.length() > TEXT_MAX) {
      throw EcsException.invalid("%s has at most %d characters.", field, TEXT_MAX);
    }
    return value;
  }

  private static Rules rules(Run asked, TaskDefinition definition) {
    String group = asked.group() == null ? "family:" + definition.family() : asked.group();
    if (group.startsWith("service:")) {
      throw EcsException.invalid("Invalid namespace for group.");
    } else if (group.length() > TEXT_MAX) {
      throw EcsException.invalid("A group has at most %d characters.", TEXT_MAX);
    }
    List<PlacementConstraint> constraints = ApiRequest.orEmpty(asked.placementConstraints());
    List<PlacementStrategy> strategies = ApiRequest.orEmpty(asked.placementStrategy());
    return PlacementRules.of(group, definition, constraints, strategies);
  }
}
