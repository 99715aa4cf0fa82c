package dev.ordinal.manager.api;

import com.google.common.base.Strings;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on existing tasks. */
record TaskCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 100;
  private static final int TEXT_MAX = 255;

  /** One page reads this much of the archive, so that no client times out. */
  private static final int SEARCHED_MAX = 100_000;

  private static final List<String> LAUNCH_TYPES =
      List.of("EC2", "FARGATE", "EXTERNAL", "MANAGED_INSTANCES");

  /** The tasks that were started or found, and why others were not. */
  record Tasks(List<DescribedTask> tasks, List<Failure> failures) {}

  /** Returns the field {@code launchType} of a request if it is valid; null if it is missing. */
  static @Nullable String launchType(@Nullable String asked) {
    if (!Strings.isNullOrEmpty(asked) && !LAUNCH_TYPES.contains(asked)) {
      throw EcsException.invalid("launchType is one of %s, not %s.", LAUNCH_TYPES, asked);
    }
    return Strings.emptyToNull(asked);
  }

  record Stop(@Nullable String cluster, @Nullable String task, @Nullable String reason) {}

  record One(DescribedTask task) {}

  /**
   * Requests the end of a task. It has stopped when its agent reports so, or at once if it waits.
   */
  One stop(Stop asked, ApiRequest request) {
    String id =
        Realm.nameIn(
            Cluster.nameIn(asked.cluster()),
            Realm.Kind.TASK,
            ApiRequest.given(asked.task(), "task"));
    String reason = asked.reason();
    if (reason != null && reason.length() > TEXT_MAX) {
      throw EcsException.invalid("A reason has at most %d characters.", TEXT_MAX);
    } else if (reason != null && AttemptEnd.isReserved(reason)) {
      throw EcsException.invalid(
          "A reason of this form marks a preempted, lost or overdue task. Choose another.");
    }
    String cluster =
        site.change(draft -> {
          String name = draft.activeCluster(asked.cluster());
          Task task =
              UnplacedRows.anyTask(Archive.including(draft), name, id)
                  .orElseThrow(() -> EcsException.invalid("The referenced task was not found."))
                  .value();
          Ownership caller = request.rights().in(name);
          caller.requireOwner(task);
          String signed =
              caller.signed(
                  reason,
                  Task.STOPPED_BY_USER,
                  Confinement.in(UnplacedRows.tags(draft, task)).isPresent());
          if (task.isPlaced()) {
            draft.update(task, task.progress().toStop(signed, site.now()));
          } else {
            UnplacedRows.waiting(draft, name, id)
                .ifPresent(row -> UnplacedRows.put(draft, row.stopped(signed, site.now())));
          }
          return name;
        });
    return new One(
        UnplacedRows.anyTask(Archive.including(site.store().latest()), cluster, id)
            .map(DescribedTask::of)
            .orElseThrow());
  }

  record Describe(
      @Nullable String cluster, @Nullable List<String> tasks, @Nullable List<String> include) {}

  Tasks describe(Describe asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.tasks(), "tasks", DESCRIBED_MAX);
    Catalog catalog = Archive.including(site.read(request));
    String cluster = catalog.activeCluster(asked.cluster());
    Archive.prefetch(
        catalog, cluster, wanted.stream().map(task -> Realm.name(Realm.Kind.TASK, task)));
    Found<Versioned<Task>> found =
        Found.in(
            catalog.arnFormat(site.realm()),
            cluster,
            Realm.Kind.TASK,
            wanted,
            id ->
                UnplacedRows.anyTask(catalog, cluster, id)
                    .filter(task ->
                        AgentKeys.sees(
                            request.rights(), catalog, cluster, task.value().instanceId()))
                    .map(task ->
                        new Versioned<>(
                            request.rights().in(cluster).shown(task.value()), task.version())));
    boolean withTags = ApiRequest.include(asked.include(), "TAGS").contains("TAGS");
    return new Tasks(
        found.map(
            task -> withTags ? DescribedTask.withTags(task, catalog) : DescribedTask.of(task)),
        found.failures());
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String containerInstance,
      @Nullable String family,
      @Nullable String startedBy,
      @Nullable String serviceName,
      @Nullable String desiredStatus,
      @Nullable String launchType,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {}

  record Arns(List<String> taskArns, @Nullable String nextToken) {}

  /**
   * Lists tasks by desired status, by default {@code RUNNING}. No task has the desired status
   * {@code PENDING}.
   */
  Arns list(Listing asked, ApiRequest request) {
    TaskStatus desired =
        ApiRequest.constant(TaskStatus.class, asked.desiredStatus(), TaskStatus.RUNNING);
    Catalog live = site.read(request);
    Catalog catalog = desired == TaskStatus.STOPPED ? Archive.including(live) : live;
    String cluster = catalog.activeCluster(asked.cluster());
    Page<Task> page =
        Page.searching(
            candidates(asked, desired, cluster, catalog),
            filter(asked, cluster, catalog).and(task -> task.progress().desiredStatus() == desired),
            Archive.isIncludedIn(catalog) ? SEARCHED_MAX : Integer.MAX_VALUE,
            Task::id,
            asked);
    return new Arns(page.items().stream().map(Task::taskArn).toList(), page.nextToken());
  }

  /** The tasks from the end of the last page on, by ID. Uses an index if the request allows it. */
  private static Stream<Task> candidates(
      Listing asked, TaskStatus desired, String cluster, Catalog catalog) {
    if (asked.containerInstance() != null && desired != TaskStatus.STOPPED) {
      String instance = InstanceCalls.id(cluster, asked.containerInstance());
      return catalog.instanceState(cluster, instance).stream()
          .flatMap(_ -> catalog.tasksOn(cluster, instance).stream())
          .map(Versioned::value);
    } else if (asked.serviceName() != null) {
      String group = group(asked.serviceName(), cluster, catalog);
      return desired == TaskStatus.STOPPED
          ? catalog.groupFrom(cluster, group, asked.after())
          : catalog.liveTasksFrom(cluster, group, asked.after());
    }
    return UnplacedRows.merged(
        catalog.tasksFrom(cluster, asked.after()).map(Versioned::value),
        desired == TaskStatus.STOPPED
            ? UnplacedRows.stoppedFrom(catalog, cluster, asked.after())
            : UnplacedRows.waitingFrom(catalog, cluster, asked.after()));
  }

  private static Predicate<Task> filter(Listing asked, String cluster, Catalog catalog) {
    String instance =
        asked.containerInstance() == null
            ? null
            : InstanceCalls.id(cluster, asked.containerInstance());
    String service =
        asked.serviceName() == null ? null : group(asked.serviceName(), cluster, catalog);
    String launchType = launchType(asked.launchType());
    return task ->
        (instance == null || (task.isPlaced() && task.instanceId().equals(instance)))
            && (asked.family() == null || family(task).equals(asked.family()))
            && (asked.startedBy() == null || asked.startedBy().equals(task.startedBy()))
            && (launchType == null || launchType.equals(task.setup().launchType()))
            && (service == null || service.equals(task.group()));
  }

  /** The group of the tasks of a service, which must exist. */
  private static String group(String service, String cluster, Catalog catalog) {
    String name = Realm.nameIn(cluster, Realm.Kind.SERVICE, service);
    if (catalog.service(cluster, name).isEmpty()) {
      throw new EcsException(EcsException.Kind.SERVICE_NOT_FOUND, "Service not found.");
    }
    return "service:" + name;
  }

  private static String family(Task task) {
    String name = Realm.name(Realm.Kind.TASK_DEFINITION, task.taskDefinitionArn());
    return name.substring(0, name.indexOf(':'));
  }
}
