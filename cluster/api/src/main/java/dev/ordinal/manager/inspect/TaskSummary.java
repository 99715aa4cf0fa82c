package dev.ordinal.manager.inspect;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task as a row of a table.
 *
 * @param shortId names only this task; it is the whole ID where two begin alike
 * @param status {@code PENDING}, {@code RUNNING}, {@code STOPPING} or {@code STOPPED}
 * @param instance empty if it has none. A pending task then waits for capacity
 * @param cpu the units that it reserves
 * @param memory MiB, likewise
 * @param note the ports of a live task, or why a task has stopped
 * @param used what a stopped task has used; null: unknown
 */
public record TaskSummary(
    String id,
    String shortId,
    String group,
    String definition,
    Status status,
    String instance,
    Moment createdAt,
    @Nullable String cpu,
    @Nullable String memory,
    String note,
    @Nullable TaskTotals used) {
  public static final String OPERATION = "ListTaskSummaries";

  /** The reported and the desired status in one word. */
  public enum Status {
    PENDING,
    RUNNING,
    STOPPING,
    STOPPED;

    static Status of(Task task) {
      if (task.progress().isToStop()) {
        return task.progress().isStopped() ? STOPPED : STOPPING;
      }
      return task.isRunning() ? RUNNING : PENDING;
    }
  }

  /**
   * Which tasks to list. Null means any.
   *
   * @param name of a service, job or task, as in {@link TaskSelection#of}
   * @param instance the beginning of its ID
   */
  public record Query(
      @Nullable String cluster,
      @Nullable String name,
      @Nullable String instance,
      @Nullable String family,
      @Nullable Set<Status> statuses,
      @Nullable Integer limit) {
    private boolean matches(Task task) {
      return (statuses == null || statuses.contains(Status.of(task)))
          && (instance == null || (task.isPlaced() && task.instanceId().startsWith(instance)))
          && (family == null
              || Phrases.definition(task.taskDefinitionArn()).startsWith(family + ":"));
    }
  }

  /** Returns the status, or {@code PROVISIONING} for a task that waits for an instance. */
  public String statusWord() {
    return status == Status.PENDING && instance.isEmpty()
        ? UnplacedTask.PROVISIONING
        : status.name();
  }

  /** Returns the first rows of {@link #find}. */
  public static Summaries<TaskSummary> list(Inspector inspector, Query query) {
    return Summaries.of(find(inspector, query), query.limit(), inspector.now());
  }

  /** Live tasks first, and in each part the newest first. */
  public static Matches<TaskSummary> find(Inspector inspector, Query query) {
    Catalog catalog = inspector.catalog();
    Optional<TaskSelection> named =
        Optional.ofNullable(query.name())
            .map(name -> TaskSelection.of(catalog, query.cluster(), name));
    String cluster =
        named
            .map(TaskSelection::cluster)
            .orElseGet(() -> TaskSelection.activeCluster(catalog, query.cluster()));
    List<Task> all = UnplacedRows.allFrom(catalog, cluster, "").toList();
    List<Task> matching =
        named.map(TaskSelection::tasks).orElse(all).stream()
            .filter(query::matches)
            .sorted(TaskSelection.LIVE_AND_NEW_FIRST)
            .toList();
    Set<String> ambiguous = ambiguousPrefixes(all);
    Function<Task, Diagnosis> diagnoses = inspector.diagnoses(cluster);
    Stream<Task> older =
        query.statuses() != null && !query.statuses().contains(Status.STOPPED)
            ? Stream.empty()
            : named
                .map(some -> some.older(catalog))
                .orElseGet(() -> Archive.newest(catalog, cluster, null, 0));
    Function<Task, TaskSummary> row = task -> of(task, ambiguous, diagnoses.apply(task));
    return new Matches<>(
        Lists.transform(matching, row::apply), older.filter(query::matches).map(row));
  }

  /** {@code tasks} are sorted by ID, so equal prefixes are neighbours. */
  private static Set<String> ambiguousPrefixes(List<Task> tasks) {
    Set<String> ambiguous = new HashSet<>();
    String previous = "";
    for (Task task : tasks) {
      String prefix = Phrases.shortId(task.id());
      if (prefix.equals(previous)) {
        ambiguous.add(prefix);
      }
      previous = prefix;
    }
    return ambiguous;
  }

  private static TaskSummary of(Task task, Set<String> ambiguous, Diagnosis diagnosis) {
    String prefix = Phrases.shortId(task.id());
    return new TaskSummary(
        task.id(),
        ambiguous.contains(prefix) ? task.id() : prefix,
        task.group(),
        Phrases.definition(task.taskDefinitionArn()),
        Status.of(task),
        task.instanceId(),
        task.acceptedAt(),
        task.cpu(),
        task.memory(),
        note(task, diagnosis),
        TaskTotals.find(task).orElse(null));
  }

  private static String note(Task task, Diagnosis diagnosis) {
    Diagnosis.Output output = diagnosis.output();
    Optional<String> exit =
        task.progress().containers().stream()
            .filter(each -> output != null && each.name().equals(output.container()))
            .filter(each -> each.exitCode() != null && task.progress().hasEndedByItself())
            .map(each -> "exit code " + each.exitCode())
            .findFirst();
    if (diagnosis.cause().isProblem()) {
      return diagnosis.cause().label() + exit.map(code -> ", " + code).orElse("");
    } else if (task.progress().isToStop()) {
      return exit.orElse(Objects.requireNonNullElse(task.progress().stoppedReason(), ""));
    }
    Stream<String> ports =
        task.progress().containers().stream()
            .flatMap(each -> each.networkBindings().stream())
            .filter(binding -> binding.hostPort() != 0)
            .map(binding -> binding.hostPort() + "->" + binding.containerPort())
            .distinct();
    boolean isHealthy = task.progress().healthStatus() == HealthStatus.HEALTHY;
    return Stream.concat(isHealthy ? Stream.of("healthy") : Stream.empty(), ports)
        .collect(Collectors.joining(", "));
  }
}
