package dev.ordinal.manager.http;

import dev.ordinal.client.AccessControl;
import dev.ordinal.client.AccessRule;
import dev.ordinal.client.AccessRule.Right;
import dev.ordinal.client.AccessRules;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the owners of access keys may do. To the store, the ID of an access key is an identity; its
 * rights to the keys of clusters are its rights here. Where the store judges no rights, every owner
 * may do everything.
 */
final class Permits {
  private static final Key CLUSTERS = Key.of("ecs/");
  private static final String EVERYBODY = "*";
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  /** Those of before there were rules do not know the question. */
  private static final AccessRules OF_OLD_REPLICAS = new AccessRules(EVERYBODY, List.of());

  private final Supplier<AccessRules> source;
  private @Nullable AccessRules rules;
  private long readNanos;

  Permits(AccessControl access) {
    this.source = access::rules;
  }

  /** Throws {@link EcsException} unless the owner of {@code accessKey} may do this. */
  void require(String accessKey, boolean changes) {
    List<AccessRule> known = rules().rules();
    if (!allow(known, accessKey, changes)) {
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "%s may not %s clusters. Whoever administers the store can allow it: 'ordinal access'.",
          accessKey,
          changes ? "change" : "read");
    }
  }

  /** Whether {@code identity} may read, or also change, the keys of clusters. */
  static boolean allow(List<AccessRule> rules, String identity, boolean changes) {
    if (!rules.contains(new AccessRule.Enforced())) {
      return true;
    }
    Set<String> roles =
        rules.stream()
            .filter(AccessRule.Member.class::isInstance)
            .map(AccessRule.Member.class::cast)
            .filter(
                member -> member.identity().equals(identity) || member.identity().equals(EVERYBODY))
            .map(AccessRule.Member::role)
            .collect(Collectors.toSet());
    return rules.stream()
        .anyMatch(rule ->
            rule instanceof AccessRule.Grant(String role, Right right, Key prefix)
                && roles.contains(role)
                && (prefix == null || CLUSTERS.startsWith(prefix))
                && allows(right, changes));
  }

  private static boolean allows(Right right, boolean changes) {
    return switch (right) {
      case ADMIN, WRITE -> true;
      case READ -> !changes;
      case SUBSCRIBE -> false;
    };
  }

  /** Not older than a second, unless the store does not answer. */
  private synchronized AccessRules rules() {
    long now = System.nanoTime();
    AccessRules known = rules;
    if (known != null && now - readNanos < FRESH_NANOS) {
      return known;
    }
    readNanos = now;
    try {
      known = source.get();
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.INVALID) {
        known = OF_OLD_REPLICAS;
      } else if (known == null) {
        throw new EcsException(
            EcsException.Kind.SERVER, "The store does not say who may do what: %s", e.getMessage());
      }
    }
    rules = known;
    return known;
  }
}
