package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/** Where tasks should go. {@code PlacementRules} knows the types, and their fields. */
public record PlacementStrategy(@Nullable String type, @Nullable String field) {
  private static final String BY_LOAD = "least-loaded";

  /** Whether it ranks instances by a number in their attributes. Only services may do that. */
  @Internal
  public boolean ranksByNumbers() {
    return ranksByLoad() || "lowest".equals(type) || "highest".equals(type);
  }

  @Internal
  public boolean ranksByLoad() {
    return BY_LOAD.equals(type);
  }
}
