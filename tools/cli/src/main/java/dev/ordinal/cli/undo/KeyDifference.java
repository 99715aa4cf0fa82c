package dev.ordinal.cli.undo;

import dev.ordinal.client.Content;
import dev.ordinal.client.Key;
import org.jspecify.annotations.Nullable;

/** A key whose content differs between two states. Null: the key does not exist in that state. */
public record KeyDifference(Key key, @Nullable Content before, @Nullable Content after) {
  /** The difference that undoes this one. */
  public KeyDifference reversed() {
    return new KeyDifference(key, after, before);
  }
}
