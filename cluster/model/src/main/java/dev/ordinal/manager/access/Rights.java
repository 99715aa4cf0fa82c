package dev.ordinal.manager.access;

import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one caller may do. The methods {@code require…} throw {@link EcsException} with the grant
 * that is missing.
 *
 * @param identity the ID of its access key
 * @param readable the prefixes that it may read in the store, including {@code writable}
 * @param writable those that it may write
 * @param teams those of which it is a member
 */
public record Rights(
    String identity, List<String> readable, List<String> writable, List<Team> teams) {
  /** The rights of a caller that needs no access key. */
  public static final Rights ALL = all("*");

  public Rights {
    readable = List.copyOf(readable);
    writable = List.copyOf(writable);
    teams = List.copyOf(teams);
  }

  /** Creates the rights of a caller in a store that has no other teams. */
  public Rights(String identity, List<String> readable, List<String> writable) {
    this(identity, readable, writable, Team.grantedBy(writable, List.of()));
  }

  public static Rights all(String identity) {
    return new Rights(identity, List.of(""), List.of(""));
  }

  /** Returns the same rights for another identity. */
  public Rights as(String other) {
    return other.equals(identity) ? this : new Rights(other, readable, writable, teams);
  }

  /** Whether it has {@code right} on the cluster, family or secret {@code name}. */
  public boolean has(ClusterRight right, String name) {
    return isGranted(right, name) || teams.stream().anyMatch(team -> team.implies(right, name));
  }

  /** Whether it has the right apart from its teams. */
  boolean isGranted(ClusterRight right, String name) {
    return prefixes(right.needsWrite()).anyMatch(right.path(name)::startsWith);
  }

  /** Returns what it may do with the work of a cluster. */
  public Ownership in(String cluster) {
    return new Ownership(this, cluster);
  }

  public boolean isAnonymous() {
    return identity.equals(ALL.identity);
  }

  /** Requires the right to add work to some cluster. */
  public void requireSomeWork() {
    if (teams.isEmpty()) {
      requireSome(ClusterRight.WRITE_CLUSTER);
    }
  }

  public void require(ClusterRight right, String name) {
    if (!has(right, name)) {

      throw denied(right.action() + " " + name + hint(right), right.option() + " " + name);
    }
  }

  /** Requires {@code right} on at least one name. */
  public void requireSome(ClusterRight right) {
    if (!hasSome(right)) {
      throw denied(right.action().replaceFirst("\\w+$", "any $0"), right.option() + " NAME");
    }
  }

  /** Requires at least one right. */
  public void requireAny() {
    if (Stream.of(ClusterRight.values()).noneMatch(this::hasSome)) {
      throw denied("use any cluster", "RIGHT");
    }
  }

  /** Whether it may read, or also change, everything. */
  public boolean hasAll(boolean changes) {
    return prefixes(changes).anyMatch(ClusterRight.ROOT::startsWith);
  }

  /** Guards what all clusters share, such as webhooks and account settings. */
  public void requireAll(boolean changes) {
    if (!hasAll(changes) && !teams.isEmpty()) {
      // The usual advice would end the limits of the team.
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "%s may not %s the settings of all teams. Ask an administrator to do it.",
          identity,
          changes ? "change" : "read");
    } else if (!hasAll(changes)) {
      throw denied(
          (changes ? "change" : "read") + " what all clusters share",
          changes ? "--write ecs/" : "--read ecs/");
    }
  }

  /** Whether one of its teams owns the secret with this name. */
  public boolean ownsSecret(String name) {
    return teams.stream().anyMatch(team -> team.implies(ClusterRight.USE_SECRET, name));
  }

  /** Whether it has the store's own right on all keys that begin with {@code prefix}. */
  public boolean hasKeys(String prefix, boolean changes) {
    return prefixes(changes).anyMatch(prefix::startsWith);
  }

  public void requireKeys(String prefix, boolean changes) {
    if (!hasKeys(prefix, changes)) {
      throw denied(
          (changes ? "change " : "read ") + prefix + hint(ClusterRight.USE_SECRET),
          (changes ? "--write " : "--read ") + prefix);
    }
  }

  /** Whether an agent with these rights is limited to one instance of {@code cluster}. */
  public boolean isBoundIn(String cluster) {
    return !has(ClusterRight.WRITE_CLUSTER, cluster);
  }

  /** Whether it has a right that an agent of {@code cluster} does not need. */
  public boolean exceedsAgentOf(String cluster) {
    return readable.stream()
        .anyMatch(prefix ->
            overlap(prefix, ClusterRight.ROOT) && !prefix.equals(ClusterRight.AGENT.path(cluster)));
  }

  private String hint(ClusterRight right) {
    return teams.isEmpty() ? "" : teams.getFirst().hint(right);
  }

  private boolean hasSome(ClusterRight right) {
    return prefixes(right.needsWrite()).anyMatch(prefix -> overlap(prefix, right.folder()))
        || teams.stream().anyMatch(team -> team.impliesSome(right));
  }

  static boolean overlap(String prefix, String other) {
    return prefix.startsWith(other) || other.startsWith(prefix);
  }

  private Stream<String> prefixes(boolean toWrite) {
    return (toWrite ? writable : readable).stream();
  }

  EcsException denied(String action, String option) {
    return new EcsException(
        EcsException.Kind.ACCESS_DENIED,
        "%s may not %s. An administrator can allow it: 'ordinal access grant ROLE %s --to %s'.",
        identity,
        action,
        option,
        TaskIdentity.grantee(identity));
  }
}
