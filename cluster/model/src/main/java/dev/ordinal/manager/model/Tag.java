package dev.ordinal.manager.model;

import java.util.Objects;

/** A label on a resource. A missing value is empty. */
public record Tag(String key, String value) {
  public Tag {
    key = Objects.requireNonNullElse(key, "");
    value = Objects.requireNonNullElse(value, "");
  }
}
