package dev.ordinal.manager.inspect;

import com.google.common.base.Strings;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.usage.SizeAdvice;
import dev.ordinal.workload.JobWorkloads;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that a user means by a name.
 *
 * @param name of the service or job, or the whole ID of the task
 * @param tasks those that are to run first, and in each part the newest first. Only the newest
 *     archived ones are among them
 * @param hasMore whether the archive has older ones
 */
public record TaskSelection(
    Kind kind, String cluster, String name, List<Task> tasks, boolean hasMore) {
  private static final int ARCHIVED_MAX = 100;

  /** Shorter prefixes would turn a mistyped service name into a task. */
  private static final int PREFIX_MIN = 4;

  private static final int CANDIDATES_MAX = 3;

  static final Comparator<Task> LIVE_AND_NEW_FIRST =
      Comparator.comparing((Task task) -> task.progress().isToStop())
          .thenComparingLong(task -> -task.acceptedAt().millis())
          .thenComparing(Task::taskArn);

  public TaskSelection {
    tasks = List.copyOf(tasks);
  }

  /** What a name stands for. */
  public enum Kind {
    SERVICE,
    JOB,
    TASK
  }

  /**
   * Resolves a name: a service, else a job, else a task. The prefixes {@code service:}, {@code
   * job:} and {@code task:} choose the kind. A task's ID may be shortened to a unique prefix. An
   * ARN that names its cluster overrides {@code cluster}.
   *
   * @throws EcsException if the name means nothing, or several tasks
   */
  public static TaskSelection of(Catalog catalog, @Nullable String cluster, String text) {
    for (Realm.Kind kind : List.of(Realm.Kind.TASK, Realm.Kind.SERVICE)) {
      if (Realm.kind(text).equals(Optional.of(kind))) {
        String named = kind.word() + ":" + Realm.name(kind, text);
        return of(catalog, clusterOf(cluster, text), named);
      }
    }
    String active = activeCluster(catalog, cluster);
    return nameOf("service:", text)
        .flatMap(name -> service(catalog, active, name))
        .or(() -> nameOf("job:", text).flatMap(name -> job(catalog, active, name)))
        .or(() -> nameOf("task:", text).flatMap(prefix -> task(catalog, active, prefix)))
        .orElseThrow(() ->
            EcsException.invalid(
                "The cluster %s has no service, job or task '%s'. 'ordinal cluster services' and"
                    + " 'ordinal cluster tasks --all' list them.",
                active, text));
  }

  /** The name of the cluster in which {@link #of} looks. */
  public static String clusterOf(@Nullable String cluster, @Nullable String text) {
    String name = Strings.nullToEmpty(text);
    return Cluster.nameIn(
        Realm.kind(name)
            .filter(kind -> kind == Realm.Kind.TASK || kind == Realm.Kind.SERVICE)
            .flatMap(kind -> Realm.cluster(kind, name))
            .orElse(cluster));
  }

  /** As {@link Catalog#activeCluster}, with an error that names the cluster. */
  public static String activeCluster(Catalog catalog, @Nullable String text) {
    String name = Cluster.nameIn(text);
    return catalog
        .cluster(name)
        .filter(Cluster::isActive)
        .map(Cluster::clusterName)
        .orElseThrow(() ->
            new EcsException(
                EcsException.Kind.CLUSTER_NOT_FOUND,
                "There is no cluster '%s'. 'aws ecs list-clusters' lists them.",
                name));
  }

  private static Optional<String> nameOf(String prefix, String text) {
    return Optional.of(text.startsWith(prefix) ? text.substring(prefix.length()) : text)
        .filter(name -> name.matches("[\\w.-]{1,255}"));
  }

  private static Optional<TaskSelection> service(Catalog catalog, String cluster, String name) {
    return catalog
        .service(cluster, name)
        .map(service -> group(catalog, Kind.SERVICE, cluster, name, service.group()));
  }

  private static Optional<TaskSelection> job(Catalog catalog, String cluster, String name) {
    // The tasks of a Compose project have the group task:NAME, and are shown like those of a job.
    return Stream.of("job:", "task:")
        .map(kind -> group(catalog, Kind.JOB, cluster, name, kind + name))
        .filter(found -> !found.tasks.isEmpty())
        .findFirst()
        .or(() ->
            JobWaits.PROVIDER
                .flatMap(jobs -> jobs.summary(catalog, cluster, name))
                .map(_ -> new TaskSelection(Kind.JOB, cluster, name, List.of(), false)));
  }

  private static TaskSelection group(
      Catalog catalog, Kind kind, String cluster, String name, String group) {
    Predicate<Task> isMeant = ofLatestRun(catalog, cluster, group);
    List<Task> archived =
        Archive.newest(catalog, cluster, group, 0)
            .limit(ARCHIVED_MAX + 1L)
            .filter(isMeant)
            .toList();
    Stream<Task> all =
        Stream.concat(
            catalog.tasks(cluster, group).stream().filter(isMeant),
            archived.stream().limit(ARCHIVED_MAX));
    return new TaskSelection(
        kind,
        cluster,
        name,
        all.sorted(LIVE_AND_NEW_FIRST).toList(),
        archived.size() > ARCHIVED_MAX);
  }

  /**
   * Returns a test that leaves out the tasks of earlier runs, if the group is that of a stored job.
   */
  private static Predicate<Task> ofLatestRun(Catalog catalog, String cluster, String group) {
    return JobRuns.PROVIDER
        .filter(_ -> group.startsWith(JobWorkloads.GROUP))
        .flatMap(
            jobs -> jobs.tasksOf(catalog, cluster, group.substring(JobWorkloads.GROUP.length())))
        .orElse(_ -> true);
  }

  /** Says which size would have been enough for the tasks of a job, if that is known. */
  public static Optional<String> sizeAdvice(Catalog catalog, String cluster, String job) {
    return SizeAdvice.of(
        group(catalog, Kind.JOB, cluster, job, JobWorkloads.GROUP + job).tasks,
        catalog::definition);
  }

  /** Returns the archived tasks that {@link #tasks} lacks. */
  public Stream<Task> older(Catalog catalog) {
    return hasMore
        ? Archive.newest(catalog, cluster, tasks.getFirst().group(), 0)
            .skip(ARCHIVED_MAX)
            .filter(ofLatestRun(catalog, cluster, tasks.getFirst().group()))
        : Stream.empty();
  }

  private static Optional<TaskSelection> task(Catalog catalog, String cluster, String prefix) {
    if (prefix.length() < PREFIX_MIN) {
      return Optional.empty();
    }
    // A listing shortens an ID as far as it is unique in memory, so memory goes first.
    List<Task> recent = beginningWith(catalog, cluster, prefix);
    List<Task> found =
        recent.isEmpty() ? beginningWith(Archive.including(catalog), cluster, prefix) : recent;
    if (found.size() > 1) {
      throw EcsException.invalid(
          "Several task IDs begin with '%s', such as %s. Give more of the ID.",
          prefix, found.stream().map(Task::id).collect(Collectors.joining(", ")));
    }
    return found.stream()
        .findFirst()
        .map(task -> new TaskSelection(Kind.TASK, cluster, task.id(), found, false));
  }

  private static List<Task> beginningWith(Catalog catalog, String cluster, String prefix) {
    return UnplacedRows.allFrom(catalog, cluster, prefix)
        .takeWhile(task -> task.id().startsWith(prefix))
        .limit(CANDIDATES_MAX)
        .toList();
  }
}
