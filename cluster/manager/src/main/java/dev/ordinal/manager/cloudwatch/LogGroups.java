package dev.ordinal.manager.cloudwatch;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.output.ContainerRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log groups and streams that a caller sees at one moment. They are not stored: a group exists
 * while a task definition names it, and a stream while its task can be described.
 */
record LogGroups(Catalog catalog, Realm realm, Rights rights) {
  private static final Pattern ARN =
      Pattern.compile("arn:[^:]*:logs:[^:]*:[^:]*:log-group:([^:]+).*");

  private static final Pattern TASK = Pattern.compile("/([^/]{1,255})$");
  private static final int ARCHIVED_MAX = 10_000;

  /** The output of one container. */
  record LogStream(String name, ContainerRef container) {
    long createdMillis() {
      return container.task().createdAt().millis();
    }

    /** When its task stopped; {@code now} if it has not. */
    long endMillis(long now) {
      Moment stopped = container.task().progress().stoppedAt();
      return stopped == null ? now : stopped.millis();
    }
  }

  /** When the oldest definition that names each group was registered; 0: that is not known. */
  SortedMap<String, Long> creationMillis() {
    Supplier<Set<String>> inUse =
        Suppliers.memoize(
            () -> tasksSince(0).map(Task::taskDefinitionArn).collect(Collectors.toSet()));
    return catalog
        .definitions()
        .filter(each ->
            rights.has(ClusterRight.READ_FAMILY, each.family())
                || inUse.get().contains(each.taskDefinitionArn()))
        .flatMap(LogGroups::namedBy)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::min, TreeMap::new));
  }

  private static Stream<Map.Entry<String, Long>> namedBy(TaskDefinition definition) {
    Moment registered = definition.registeredAt();
    return definition.containerDefinitions().stream()
        .flatMap(container -> option(container, "awslogs-group").stream())
        .map(group -> Map.entry(group, registered == null ? 0 : registered.millis()));
  }

  /** The name in the ARN of a group, or the name itself. */
  static String name(String identifier) {
    Matcher arn = ARN.matcher(identifier);
    return arn.matches() ? arn.group(1) : identifier;
  }

  /** The group that a request names in one of two ways. */
  String require(@Nullable String name, @Nullable String identifier) {
    return require(name, identifier, "");
  }

  /** The same for a request about one stream, whose task may be too old for a search. */
  String require(@Nullable String name, @Nullable String identifier, String stream) {
    if ((name == null) == (identifier == null)) {
      throw EcsException.invalid("Give either logGroupName or logGroupIdentifier.");
    }
    String group = name == null ? name(Objects.requireNonNull(identifier)) : name;
    if (!isVisible(group, stream)) {
      throw new EcsException(
          EcsException.Kind.RESOURCE_NOT_FOUND,
          "The specified log group does not exist: no task definition has the awslogs-group %s.",
          group);
    }
    return group;
  }

  /** Decides as {@link #creationMillis} does, but reads no more tasks than it must. */
  private boolean isVisible(String group, String stream) {
    List<TaskDefinition> naming =
        catalog
            .definitions()
            .filter(each -> namedBy(each).anyMatch(named -> named.getKey().equals(group)))
            .toList();
    if (naming.stream().anyMatch(each -> rights.has(ClusterRight.READ_FAMILY, each.family()))) {
      return true;
    }
    Set<String> arns =
        naming.stream().map(TaskDefinition::taskDefinitionArn).collect(Collectors.toSet());
    Predicate<Task> logsThere = task -> arns.contains(task.taskDefinitionArn());
    return !arns.isEmpty()
        && (named(stream).anyMatch(logsThere) || tasksSince(0).anyMatch(logsThere));
  }

  String arn(String group) {
    return "arn:aws:logs:%s:%s:log-group:%s".formatted(realm.region(), realm.account(), group);
  }

  /** Finds a stream. One whose name ends with the ID of its task takes no search. */
  Optional<LogStream> stream(String group, String name) {
    Predicate<LogStream> isWanted = stream -> stream.name().equals(name);
    Optional<LogStream> direct = streams(group, named(name)).stream().filter(isWanted).findFirst();
    return name.contains("/")
        ? direct
        : streams(group, tasks()).stream()
            .filter(isWanted)
            .findFirst()
            .or(() -> streams(group, "", 0).stream().filter(isWanted).findFirst());
  }

  private Stream<Task> named(String stream) {
    Matcher id = TASK.matcher(stream);
    return id.find()
        ? clusters()
            .flatMap(cluster -> Archive.including(catalog).tasks(cluster, Stream.of(id.group(1))))
        : Stream.empty();
  }

  /**
   * Returns the streams of a group with this prefix in all readable clusters, by name. It searches
   * only the newest archived tasks.
   *
   * @param sinceMillis streams that ended earlier may be left out
   */
  List<LogStream> streams(String group, String prefix, long sinceMillis) {
    List<Task> named = named(prefix).toList();
    Stream<Task> tasks = named.isEmpty() ? tasksSince(sinceMillis) : named.stream();
    return streams(group, tasks).stream()
        .filter(stream -> stream.name().startsWith(prefix))
        .toList();
  }

  private List<LogStream> streams(String group, Stream<Task> tasks) {
    Map<String, List<ContainerDefinition>> logging = new HashMap<>();
    return tasks
        .filter(task -> !rights.in(task.clusterName()).hides(task))
        .flatMap(task ->
            logging
                .computeIfAbsent(task.taskDefinitionArn(), arn -> containers(arn, group))
                .stream()
                .flatMap(definition -> streamOf(task, definition)))
        .sorted(Comparator.comparing(LogStream::name))
        .toList();
  }

  private Stream<Task> tasksSince(long millis) {
    return Stream.concat(
        tasks(),
        clusters()
            .flatMap(cluster ->
                Archive.newest(catalog, cluster, null, millis)
                    .limit(ARCHIVED_MAX)
                    .filter(Task::isPlaced)));
  }

  private Stream<Task> tasks() {
    return clusters().flatMap(catalog::tasks).map(Versioned::value);
  }

  private Stream<String> clusters() {
    return catalog.clusters().stream()
        .map(Cluster::clusterName)
        .filter(cluster -> rights.has(ClusterRight.READ_CLUSTER, cluster));
  }

  private List<ContainerDefinition> containers(String definition, String group) {
    return catalog.definition(definition).stream()
        .flatMap(found -> found.containerDefinitions().stream())
        .filter(container -> option(container, "awslogs-group").equals(Optional.of(group)))
        .toList();
  }

  /** As in ECS, it is PREFIX/CONTAINER/TASK. Without a prefix, it is the ID of the container. */
  private static Stream<LogStream> streamOf(Task task, ContainerDefinition definition) {
    Optional<String> prefix = option(definition, "awslogs-stream-prefix");
    return ContainerRef.of(task)
        .filter(container -> container.name().equals(definition.name()))
        .map(container ->
            new LogStream(
                prefix
                    .map(first -> String.join("/", first, container.name(), task.id()))
                    .orElseGet(() -> id(container.container())),
                container));
  }

  /** Docker's ID if it has one. That of a process is not unique. */
  private static String id(Container container) {
    String id = container.runtime().runtimeId();
    return id != null && id.matches("[0-9a-f]{64}")
        ? id
        : Realm.name(Realm.Kind.CONTAINER, container.containerArn());
  }

  private static Optional<String> option(ContainerDefinition container, String name) {
    return Optional.ofNullable(container.logConfiguration())
        .filter(log -> log.logDriver().equals("awslogs"))
        .map(ContainerDefinition.LogConfiguration::options)
        .map(options -> options.get(name));
  }
}
