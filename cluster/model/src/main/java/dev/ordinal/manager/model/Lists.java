package dev.ordinal.manager.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Helps records that are read from JSON, where empty lists may be missing. */
final class Lists {
  private Lists() {}

  static <T> List<T> copyOrEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : List.copyOf(list);
  }
}
