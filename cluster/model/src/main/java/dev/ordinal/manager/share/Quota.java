package dev.ordinal.manager.share;

import java.util.Optional;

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
}
