package dev.ordinal.manager.access;

import com.google.common.base.Strings;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.CloudMap;
import dev.ordinal.manager.network.Provided;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a caller may do with the work of one cluster. Every way in asks here. Whoever may
 * change the cluster owns all its work, and a member of a {@link Team} that of its share. The
 * methods {@code require…} throw {@link EcsException}.
 */
public record Ownership(Rights rights, String cluster) {
  /** Schedulers count and stop the tasks of these groups as their own. */
  private static final Pattern OF_SCHEDULER = Pattern.compile("(?s)(job|daemon|scheduler):.*");

  /** Whether the caller works here only as a member of teams. */
  public boolean isOfTeam() {
    return isMember() && !rights.has(ClusterRight.WRITE_CLUSTER, cluster);
  }

  /** Whether the caller is in a team here, whatever else it may do. */
  public boolean isMember() {
    return !shares().isEmpty();
  }

  private List<String> shares() {
    return rights.teams().stream()
        .filter(team -> team.cluster().equals(cluster))
        .map(Team::share)
        .toList();
  }

  /**
   * Requires the right to add work. Whoever changes existing work also calls {@link #requireOwner}.
   */
  public void requireWork() {
    if (!isOfTeam()) {
      rights.require(ClusterRight.WRITE_CLUSTER, cluster);
    }
  }

  /** Requires the right to change some work, such as {@code job train}. */
  public void requireOwner(String work, String share) {
    requireWork();
    if (isOfTeam() && !shares().contains(share)) {
      throw foreign("change " + work, share);
    }
  }

  public void requireOwner(Task task) {
    requireOwner("task " + task.id(), task.entitlement().share());
  }

  /** A dependant keeps a job from running again, so a team depends only on its own. */
  public void requireDependency(String job, String share) {
    if (isOfTeam() && !shares().contains(share)) {
      throw foreign("depend on job " + job, share);
    }
  }

  /** Returns the share of new work. A team gets its own in place of the default. */
  public String shareOf(String asked) {
    if (!isOfTeam() || shares().contains(asked)) {
      return asked;
    } else if (!asked.equals(Entitlement.DEFAULT_SHARE)) {
      throw denied("use share " + asked);
    } else if (shares().size() > 1) {
      throw EcsException.client(
          "%s is in the teams %s. Name one by --share, shareIdentifier or the tag %s.",
          rights.identity(), String.join(" and ", shares()), Entitlement.SHARE_TAG);
    }
    return shares().getFirst();
  }

  /** Returns the share that a command for all work means; empty: all shares. */
  public Optional<String> shareOfAll() {
    return isOfTeam() ? Optional.of(shareOf(Entitlement.DEFAULT_SHARE)) : Optional.empty();
  }

  /** Requires the rights for what {@code asked} has beyond the default {@code usual}. */
  public void requireUse(Entitlement usual, Entitlement asked) {
    if (isOfTeam()) {
      String _ = shareOf(asked.share());
    } else if (!asked.share().equals(usual.share())) {
      rights.require(ClusterRight.USE_SHARE, asked.share());
    }
    // No guarantee preempts a daemon, so a team does not get that rank by default.
    int free = isOfTeam() ? Math.min(usual.precedence(), Precedence.SERVICE) : usual.precedence();
    if (asked.precedence() > free
        && IntStream.rangeClosed(asked.precedence(), Precedence.MAX)
            .noneMatch(level -> rights.has(ClusterRight.USE_PRECEDENCE, Integer.toString(level)))) {
      rights.require(ClusterRight.USE_PRECEDENCE, Integer.toString(asked.precedence()));
    }
  }

  /** Requires the rights for the old and the new terms of a service, so a change gains none. */
  public void requireChange(Entitlement usual, Entitlement before, Entitlement after) {
    if (isOfTeam() && !before.share().equals(after.share())) {
      throw denied("move a service out of share " + before.share());
    }
    requireUse(usual, before);
    requireUse(usual, after);
  }

  /** Refuses a group by which a team's task would pass for other work. */
  public void requireGroup(String group) {
    if (isOfTeam() && OF_SCHEDULER.matcher(group).matches()) {
      throw denied("start a task in the group " + group + " of a scheduler");
    } else if (isOfTeam() && group.startsWith("family:")) {
      rights.require(ClusterRight.READ_FAMILY, group.substring("family:".length()));
    }
  }

  /** Requires the rights for all that a definition asks of its machine. */
  public void requireMachine(TaskDefinition definition, boolean isGang) {
    if (isOfTeam()) {
      Provided.fileSystemsOf(definition)
          .forEach(id -> rights.require(ClusterRight.USE_FILE_SYSTEM, id));
      List<String> fields = Baseline.violations(definition, isGang);
      if (!fields.isEmpty()) {
        requireHost(
            "run %s, because these fields reach the host: %s"
                .formatted(definition.name(), String.join(", ", fields)));
      }
    }
  }

  /**
   * Returns the team that owns a new namespace; empty: the caller is an administrator. All clusters
   * share Cloud Map, so a team of any cluster counts.
   */
  public static Optional<String> ofNewNamespace(Rights rights, String name) {
    if (isAdministratorOfNames(rights)) {
      return Optional.empty();
    }
    return Optional.of(
        namesake(rights, name)
            .orElseThrow(() ->
                new EcsException(
                    EcsException.Kind.ACCESS_DENIED,
                    "%s may not create the namespace %s. Choose a name of its team,"
                        + " such as %s.local or %3$s-shop.local.",
                    rights.identity(),
                    name,
                    rights.teams().getFirst().share())));
  }

  /**
   * The same for a new service. A team may also add one to an administrator's namespace of its
   * name.
   */
  public static Optional<String> ofNewName(Rights rights, CloudMap.Item space) {
    if (isAdministratorOfNames(rights)) {
      return Optional.empty();
    }
    return ownerAmong(rights, space)
        .or(() -> namesake(rights, space.name()).filter(_ -> space.creator().isEmpty()))
        .or(() -> {
          requireNamespace(rights, space);
          return Optional.of(rights.teams().getFirst().share());
        });
  }

  /** Requires the right to change {@code item}, which is {@code space} or a service in it. */
  public static void requireName(Rights rights, CloudMap.Item item, CloudMap.Item space) {
    if (!isAdministratorOfNames(rights) && !ownsName(rights, item, space)) {
      throw rights
          .in(rights.teams().getFirst().cluster())
          .denied("change " + item.name() + " in Cloud Map");
    }
  }

  /** Requires the right to put tasks there. What no team has created is open to all. */
  public void requireJoin(CloudMap.Item item, CloudMap.Item space) {
    if (isOfTeam()
        && item.creator().or(space::creator).isPresent()
        && !ownsName(rights, item, space)) {
      requireNamespace(rights, space);
    }
  }

  /** Refuses a caller that is neither that nor in a team. */
  private static boolean isAdministratorOfNames(Rights rights) {
    if (rights.teams().isEmpty()) {
      rights.requireAll(true);
    }
    return rights.hasAll(true);
  }

  private static boolean ownsName(Rights rights, CloudMap.Item item, CloudMap.Item space) {
    return ownerAmong(rights, item).or(() -> ownerAmong(rights, space)).isPresent();
  }

  private static Optional<String> ownerAmong(Rights rights, CloudMap.Item item) {
    return item.creator().filter(rights.teams().stream().map(Team::share).toList()::contains);
  }

  private static Optional<String> namesake(Rights rights, String namespace) {
    return rights.teams().stream()
        .filter(team -> team.ownsNamespace(namespace))
        .findFirst()
        .map(Team::share);
  }

  private static void requireNamespace(Rights rights, CloudMap.Item space) {
    rights.require(ClusterRight.USE_NAMESPACE, space.name().toLowerCase(Locale.ROOT));
  }

  public boolean usesHost() {
    return !isOfTeam() || rights.has(ClusterRight.USE_HOST, cluster);
  }

  /** Requires the right to reach a machine by this action. */
  public void requireHost(String action) {
    if (!usesHost()) {
      throw rights.denied(action, ClusterRight.USE_HOST.option() + " " + cluster);
    }
  }

  /** Whether the output, commands and variables of a share are hidden from a reader. */
  public boolean hides(String share) {
    return isOfTeam()
        && !shares().contains(share)
        && !rights.isGranted(ClusterRight.READ_CLUSTER, cluster);
  }

  public boolean hides(Task task) {
    return hides(task.entitlement().share());
  }

  /** Whether some output is hidden now that the caller could read with its earlier rights. */
  public boolean hasLostOutputOf(Ownership before) {
    return Stream.concat(before.shares().stream(), Stream.of(Entitlement.DEFAULT_SHARE))
        .anyMatch(share -> hides(share) && !before.hides(share));
  }

  /** Returns a task without what is hidden. */
  public Task shown(Task task) {
    if (!hides(task)) {
      return task;
    }
    List<Task.Overrides.OfContainer> sizes =
        task.overrides().containerOverrides().stream()
            .map(each ->
                new Task.Overrides.OfContainer(
                    each.name(),
                    null,
                    null,
                    each.cpu(),
                    each.memory(),
                    each.memoryReservation(),
                    null,
                    each.resourceRequirements()))
            .toList();
    return new Task(
        task.taskArn(),
        task.clusterArn(),
        task.taskDefinitionArn(),
        task.containerInstanceArn(),
        task.overrides().with(sizes),
        task.startedBy(),
        task.group(),
        task.createdAt(),
        task.cpu(),
        task.memory(),
        task.progress(),
        task.setup());
  }

  /** Refuses to read the output of these tasks if all of it is hidden. */
  public void requireOutput(String name, List<Task> tasks) {
    if (!tasks.isEmpty() && tasks.stream().allMatch(this::hides)) {
      throw foreign("read the logs of " + name, tasks.getFirst().entitlement().share());
    }
  }

  /** Requires the right to run commands in some task. */
  public void requireSomeShell() {
    if (!isOfTeam()) {
      rights.require(ClusterRight.EXEC, cluster);
    }
  }

  /** Requires the right to run commands in a task that has these tags. */
  public void requireShell(Task task, List<Tag> tags, Supplier<TaskDefinition> definition) {
    requireSomeShell();
    if (rights.has(ClusterRight.EXEC, cluster)) {
      return;
    } else if (!shares().contains(task.entitlement().share())) {
      throw foreign("enter task " + task.id(), task.entitlement().share());
    } else if (Confinement.in(tags).map(Confinement::usesHost).orElse(true)) {
      requireHost("enter task %s, which may reach its host".formatted(task.id()));
    }
    // The tags are those of the service, also for a revision that somebody else has deployed.
    requireMachine(definition.get(), task.group().startsWith("job:"));
  }

  /**
   * Returns the reason of a stop, with the caller's name. Programs compare a reason with the one
   * that they gave, so that stays as it is, unless the work is a team's.
   */
  public String signed(@Nullable String given, String usual, boolean isConfined) {
    boolean isGiven = given != null && !given.isBlank();
    String reason = Strings.nullToEmpty(given);
    if (rights.isAnonymous()
        || (isGiven && !isConfined)
        || reason.endsWith(" by " + rights.identity())) {
      return reason;
    }
    return isGiven
        ? "%s (by %s)".formatted(reason, rights.identity())
        : usual + " " + rights.identity();
  }

  private EcsException foreign(String action, String share) {
    return denied("%s, which belongs to share %s".formatted(action, share));
  }

  private EcsException denied(String action) {
    return new EcsException(
        EcsException.Kind.ACCESS_DENIED,
        "%s may not %s. It owns only the work of %s. Ask the owner or an administrator.",
        rights.identity(),
        action,
        String.join(" and ", shares()));
  }
}
