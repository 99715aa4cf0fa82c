package dev.ordinal.manager.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** A request that registers the family {@code full}, with nearly every field of a definition. */
public final class FullDefinition {
  private FullDefinition() {}

  public static String text() {
    try (InputStream bytes =
        Objects.requireNonNull(FullDefinition.class.getResourceAsStream("full-definition.json"))) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
