package dev.ordinal.manager.share;

import dev.ordinal.common.Internal;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The limits of a share.
 *
 * @param guarantee what it can take back from shares that borrow
 * @param ceiling no launch takes its use above this
 */
public record Quota(Resources guarantee, Resources ceiling) {
  /** No guarantee and no ceiling. */
  public static final Quota NONE = new Quota(Resources.NONE, Resources.UNLIMITED);

  public Quota {
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (guarantee.get(kind) < 0 || guarantee.get(kind) > ceiling.get(kind)) {
        throw new IllegalArgumentException(
            "a guarantee is between 0 and the ceiling of %s, not %s"
                .formatted(kind.withUnit(ceiling.get(kind)), kind.withUnit(guarantee.get(kind))));
      }
    }
  }

  /**
   * The first resource whose ceiling refuses {@code wanted}. A share above a lowered ceiling can
   * still start tasks that need none of that resource.
   */
  public Optional<Resources.Kind> exceededBy(Resources used, Resources wanted) {
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (wanted.get(kind) > 0 && used.get(kind) + wanted.get(kind) > ceiling.get(kind)) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }

  /** Returns how many more tasks of this size the ceiling allows. */
  @Internal
  public long roomFor(Resources used, Resources each) {
    return Stream.of(Resources.Kind.values())
        .filter(kind -> each.get(kind) > 0)
        .mapToLong(kind -> ceiling.above(used).get(kind) / each.get(kind))
        .min()
        .orElse(Resources.NO_LIMIT);
  }

  /** Returns whether {@code wanted} needs this resource, and stays within its guarantee. */
  public boolean covers(Resources.Kind kind, Resources used, Resources wanted) {
    return wanted.get(kind) > 0 && used.get(kind) + wanted.get(kind) <= guarantee.get(kind);
  }

  /** Returns the same for the scarcest resource of {@code wanted} that has a guarantee. */
  public boolean covers(Resources used, Resources wanted) {
    return Resources.Kind.SCARCEST_FIRST.stream()
        .filter(kind -> wanted.get(kind) > 0 && guarantee.get(kind) > 0)
        .limit(1)
        .anyMatch(kind -> covers(kind, used, wanted));
  }

  /**
   * Returns the quota with the amounts that a user has written, by the name of their resource. The
   * amount {@code none} removes a limit, and the other resources keep theirs.
   */
  public Quota changed(Map<String, String> newGuarantee, Map<String, String> newCeiling) {
    return new Quota(
        changed(guarantee, newGuarantee, 0), changed(ceiling, newCeiling, Resources.NO_LIMIT));
  }

  private static Resources changed(Resources before, Map<String, String> given, long none) {
    for (String name : given.keySet()) {
      if (Stream.of(Resources.Kind.values()).noneMatch(kind -> kind.word().equals(name))) {
        throw new IllegalArgumentException(
            "a resource is cpu, memory or gpu, not '%s'".formatted(name));
      }
    }
    return Resources.from(kind ->
        switch (given.get(kind.word())) {
          case null -> before.get(kind);
          case "none" -> none;
          case String amount -> kind.parse(amount);
        });
  }
}
