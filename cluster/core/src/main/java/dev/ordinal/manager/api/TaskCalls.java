package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Rules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on tasks. */
record TaskCalls(ApiContext site, TaskLauncher launcher) {
  private static final int STARTED_MAX = 10;
  private static final int DESCRIBED_MAX = 100;
  private static final int TEXT_MAX = 255;
  private static final Pattern STARTED_BY = Pattern.compile("[A-Za-z0-9_/-]{1,128}");

  /** The limit of Amazon ECS. */
  private static final int TAGS_MAX = 50;

  /** With this tag, a request starts all of its tasks or none. */
  private static final Tag TOGETHER = new Tag("ordinal:together", "true");

  record Tag(@Nullable String key, @Nullable String value) {}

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
      @Nullable String clientToken) {
    /** The ID of its {@code index}th task. Requests with the same token start the same tasks. */
    private String id(int index, ApiRequest request) {
      return clientToken == null || clientToken.isEmpty()
          ? request.newId(index)
          : TaskTemplate.id(
              "run/%s/%s/%s".formatted(Cluster.nameIn(cluster), taskDefinition, clientToken),
              index);
    }
  }

  /** The tasks that were started or found, and why others were not. */
  record Tasks(List<DescribedTask> tasks, List<Failure> failures) {}

  Tasks run(Run asked, ApiRequest request) {
    int count = asked.count() == null ? 1 : asked.count();
    if (count < 1 || count > STARTED_MAX) {
      throw EcsException.invalid("count is 1 to %d, not %d.", STARTED_MAX, count);
    }
    List<Tag> tags = ApiRequest.orEmpty(asked.tags());
    boolean together =
        !tags.isEmpty() && ApiRequest.given(tags, "tags", TAGS_MAX).contains(TOGETHER);
    TaskTemplate tasks = template(asked, site.store().current());
    List<String> ids =
        IntStream.range(0, count).mapToObj(index -> asked.id(index, request)).toList();
    TaskLauncher.Started started = launcher.start(tasks, ids, together);
    if (started.tasks().isEmpty() && started.reasons().isEmpty()) {
      throw EcsException.invalid("No Container Instances were found in your cluster.");
    }
    return answer(tasks.cluster(), started);
  }

  Tasks startOn(Run asked, ApiRequest request) {
    SequencedMap<String, String> places = new LinkedHashMap<>();
    for (String instance :
        ApiRequest.given(asked.containerInstances(), "containerInstances", STARTED_MAX)) {
      places.put(asked.id(places.size(), request), InstanceCalls.id(instance));
    }
    TaskTemplate tasks = template(asked, site.store().current());
    return answer(tasks.cluster(), launcher.startOn(tasks, places));
  }

  private Tasks answer(String cluster, TaskLauncher.Started started) {
    Catalog now = site.store().latest();
    return new Tasks(
        started.tasks().stream()
            .flatMap(id -> now.task(cluster, id).stream())
            .map(DescribedTask::of)
            .toList(),
        started.reasons().entrySet().stream()
            .map(each ->
                new Failure(
                    site.realm().arn(Realm.Kind.CONTAINER_INSTANCE, each.getKey()),
                    each.getValue()))
            .toList());
  }

  private static TaskTemplate template(Run asked, Catalog seen) {
    String startedBy = asked.startedBy();
    if (startedBy != null && !STARTED_BY.matcher(startedBy).matches()) {
      throw EcsException.invalid(
          "startedBy has 1 to 128 letters, digits, hyphens, slashes and underscores.");
    }
    String cluster = seen.activeCluster(asked.cluster());
    TaskDefinition definition =
        seen.usableDefinition(ApiRequest.given(asked.taskDefinition(), "taskDefinition"));
    TaskTemplate tasks = TaskTemplate.of(cluster, definition, rules(asked, definition), startedBy);
    return asked.overrides() == null ? tasks : tasks.with(asked.overrides());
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

  record Stop(@Nullable String cluster, @Nullable String task, @Nullable String reason) {}

  record One(DescribedTask task) {}

  /** Requests the end of a task. It has stopped when its agent reports so. */
  One stop(Stop asked, ApiRequest request) {
    String id = id(ApiRequest.given(asked.task(), "task"));
    String reason = asked.reason();
    if (reason != null && reason.length() > TEXT_MAX) {
      throw EcsException.invalid("A reason has at most %d characters.", TEXT_MAX);
    }
    String cluster =
        site.change(draft -> {
          String name = draft.activeCluster(asked.cluster());
          Task task =
              draft
                  .task(name, id)
                  .orElseThrow(() -> EcsException.invalid("The referenced task was not found."))
                  .value();
          draft.update(task, task.progress().toStop(reason));
          return name;
        });
    return new One(site.store().latest().task(cluster, id).map(DescribedTask::of).orElseThrow());
  }

  /** The ID in {@code text}, an ARN or the ID itself. */
  static String id(String text) {
    return Realm.name(Realm.Kind.TASK, text);
  }

  record Describe(@Nullable String cluster, @Nullable List<String> tasks) {}

  Tasks describe(Describe asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.tasks(), "tasks", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Found<Versioned<Task>> found =
        Found.of(site.realm(), Realm.Kind.TASK, wanted, id -> catalog.task(cluster, id));
    return new Tasks(found.map(DescribedTask::of), found.failures());
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String containerInstance,
      @Nullable String family,
      @Nullable String startedBy,
      @Nullable String serviceName,
      @Nullable String desiredStatus,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {
    private boolean hasOtherFilter() {
      return containerInstance != null || family != null || serviceName != null;
    }
  }

  record Arns(List<String> taskArns, @Nullable String nextToken) {}

  /**
   * Lists tasks by desired status, by default {@code RUNNING}. No task has the desired status
   * {@code PENDING}.
   */
  Arns list(Listing asked, ApiRequest request) {
    if (asked.startedBy() != null && asked.hasOtherFilter()) {
      throw EcsException.invalid("startedBy must be the only filter.");
    }
    TaskStatus desired =
        ApiRequest.constant(TaskStatus.class, asked.desiredStatus(), TaskStatus.RUNNING);
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Stream<Task> listed =
        catalog
            .tasks(cluster)
            .map(Versioned::value)
            .filter(task -> task.progress().desiredStatus() == desired)
            .filter(filter(asked));
    Page<Task> page = Page.of(listed, Task::taskArn, false, asked);
    return new Arns(page.items().stream().map(Task::taskArn).toList(), page.nextToken());
  }

  private static Predicate<Task> filter(Listing asked) {
    String instance =
        asked.containerInstance() == null ? null : InstanceCalls.id(asked.containerInstance());
    String service =
        asked.serviceName() == null
            ? null
            : "service:" + Realm.name(Realm.Kind.SERVICE, asked.serviceName());
    return task ->
        (instance == null || task.instanceId().equals(instance))
            && (asked.family() == null || family(task).equals(asked.family()))
            && (asked.startedBy() == null || asked.startedBy().equals(task.startedBy()))
            && (service == null || service.equals(task.group()));
  }

  private static String family(Task task) {
    String name = Realm.name(Realm.Kind.TASK_DEFINITION, task.taskDefinitionArn());
    return name.substring(0, name.indexOf(':'));
  }
}
