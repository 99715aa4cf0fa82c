package dev.ordinal.manager.access;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one caller may do. The methods {@code require…} throw {@link EcsException} with the grant
 * that is missing.
 *
 * @param identity the ID of its access key
 * @param readable the prefixes that it may read in the store, including {@code writable}
 * @param writable those that it may write
 */
public record Rights(String identity, List<String> readable, List<String> writable) {
  /** The rights of a caller that needs no access key. */
  public static final Rights ALL = all("*");

  public Rights {
    readable = List.copyOf(readable);
    writable = List.copyOf(writable);
  }

  public static Rights all(String identity) {
    return new Rights(identity, List.of(""), List.of(""));
  }

  /** Whether it has {@code right} on the cluster, family or secret {@code name}. */
  public boolean has(ClusterRight right, String name) {
    return prefixes(right.needsWrite()).anyMatch(right.path(name)::startsWith);
  }

  public void require(ClusterRight right, String name) {
    if (!has(right, name)) {
      throw denied(right.action() + " " + name, right.option() + " " + name);
    }
  }

  /** Requires the rights for what {@code asked} has beyond the default {@code usual}. */
  public void requireUse(Entitlement usual, Entitlement asked) {
    if (!asked.share().equals(usual.share())) {
      require(ClusterRight.USE_SHARE, asked.share());
    }
    if (asked.precedence() > usual.precedence()
        && IntStream.rangeClosed(asked.precedence(), Precedence.MAX)
            .noneMatch(level -> has(ClusterRight.USE_PRECEDENCE, Integer.toString(level)))) {
      require(ClusterRight.USE_PRECEDENCE, Integer.toString(asked.precedence()));
    }
  }

  /** The same for the tasks of a service with these tags. */
  public void requireUse(Service service, List<Tag> tags) {
    requireUse(Entitlement.of(service), Entitlement.of(service).with(tags));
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
    if (!hasAll(changes)) {
      throw denied(
          (changes ? "change" : "read") + " what all clusters share",
          changes ? "--write ecs/" : "--read ecs/");
    }
  }

  /** Requires the store's own right on all keys that begin with {@code prefix}. */
  public void requireKeys(String prefix, boolean changes) {
    if (prefixes(changes).noneMatch(prefix::startsWith)) {
      throw denied(
          (changes ? "change " : "read ") + prefix, (changes ? "--write " : "--read ") + prefix);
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

  private boolean hasSome(ClusterRight right) {
    return prefixes(right.needsWrite()).anyMatch(prefix -> overlap(prefix, right.folder()));
  }

  private static boolean overlap(String prefix, String other) {
    return prefix.startsWith(other) || other.startsWith(prefix);
  }

  private Stream<String> prefixes(boolean toWrite) {
    return (toWrite ? writable : readable).stream();
  }

  private EcsException denied(String action, String option) {
    return new EcsException(
        EcsException.Kind.ACCESS_DENIED,
        "%s may not %s. An administrator can allow it: 'ordinal access grant ROLE %s --to %s'.",
        identity,
        action,
        option,
        identity);
  }
}
