package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The limits of work that a team has asked for. They are fixed when the work is accepted, except
 * that a later right to use the host extends to it. Tasks and services carry them in a tag with the
 * reserved prefix, which no request can set or remove.
 *
 * @param team its share
 * @param usesHost whether its author had the right to reach the machines
 */
@Internal
public record Confinement(String team, DefaultSize defaults, boolean usesHost) {
  /** The most processes and threads of each container. */
  public static final int PROCESSES_MAX = 4_096;

  /** Marks a service that a team has created. Its healthy minimum gives way to guarantees. */
  public static final Tag CREATED_BY_TEAM = new Tag("aws:ordinal:created-by", "team");

  /** Is reserved, because stored jobs and schedules may have a copy of their limits in it. */
  public static final String VARIABLE = "ORDINAL_TEAM_LIMITS";

  private static final String TAG = "aws:ordinal:team";
  private static final Pattern VALUE =
      Pattern.compile("([\\w-]+) cpu=(\\d{1,10}) memory=(\\d{1,10}) host=(true|false)");

  public static Optional<Confinement> in(List<Tag> tags) {
    for (Tag tag : tags) {
      if (tag.key().equals(TAG)) {
        return parse(tag.value());
      }
    }
    return Optional.empty();
  }

  /** Reads what {@link #text} has written. */
  public static Optional<Confinement> parse(String text) {
    return VALUE.matcher(text).results().findFirst().map(Confinement::of);
  }

  public String text() {
    return "%s cpu=%s memory=%s host=%s"
        .formatted(team, defaults.cpu(), defaults.memory(), usesHost);
  }

  private static Confinement of(MatchResult parts) {
    return new Confinement(
        parts.group(1),
        new DefaultSize(Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3))),
        Boolean.parseBoolean(parts.group(4)));
  }

  /** Whether it is that of this team, and keeps the work from the host. */
  public boolean bars(String share) {
    return team.equals(share) && !usesHost;
  }

  public Confinement withHost() {
    return new Confinement(team, defaults, true);
  }

  /** Returns the tags with this confinement in place of any other. */
  public List<Tag> addTo(List<Tag> tags) {
    return Tags.merged(tags, List.of(new Tag(TAG, text())));
  }

  /** Applies the confinement that these tags carry, if any. */
  public static TaskDefinition apply(List<Tag> tags, TaskDefinition definition) {
    return in(tags).map(each -> each.applyTo(definition)).orElse(definition);
  }

  /**
   * Returns a definition with a size for the whole task. That size is both its charge and its
   * limit. A second call changes nothing.
   *
   * @param definition with the task's overrides
   */
  public TaskDefinition applyTo(TaskDefinition definition) {
    List<ContainerDefinition> containers = definition.containerDefinitions();
    long cpu = containers.stream().mapToLong(ContainerDefinition::cpu).sum();
    long memory =
        containers.stream()
            .mapToLong(each ->
                hasLimit(each) ? Objects.requireNonNull(each.memory()) : each.reservedMemory())
            .sum();
    if (!containers.stream().allMatch(Confinement::hasLimit)) {
      memory = Math.max(memory, defaults.memory());
    }
    if (definition.cpu() != null) {
      cpu = Math.max(cpu, Long.parseLong(definition.cpu()));
    } else if (containers.stream().anyMatch(each -> each.cpu() == 0)) {
      cpu = Math.max(cpu, defaults.cpu());
    }
    return definition.limitedTo(
        Math.max(cpu, DefaultSize.LEAST.cpu()),
        definition.memory() == null ? memory : Long.parseLong(definition.memory()),
        capabilities(containers.size()));
  }

  private static boolean hasLimit(ContainerDefinition container) {
    return container.memory() != null && container.memory() > 0;
  }

  /** Without a limit for the task, each of several containers would get its whole size. */
  private List<String> capabilities(int containers) {
    if (usesHost) {
      return List.of();
    }
    return containers > 1
        ? List.of(Instance.CONTAINERS, Capabilities.TASK_LIMITS)
        : List.of(Instance.CONTAINERS);
  }
}
