package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.view.KeyNames;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The parameters of a request, and who makes it. Wrong ones are {@link Denied}. */
public class PageRequest {
  private final Viewer viewer;
  private final Map<String, String> parameters;

  public PageRequest(Viewer viewer, Map<String, String> parameters) {
    this.viewer = viewer;
    this.parameters = parameters;
  }

  protected PageRequest(PageRequest same) {
    this(same.viewer, same.parameters);
  }

  public Viewer viewer() {
    return viewer;
  }

  /** Empty if it is missing. */
  public String text(String name) {
    return parameters.getOrDefault(name, "");
  }

  public String required(String name) {
    if (text(name).isEmpty()) {
      throw missing(name);
    }
    return text(name);
  }

  public OptionalLong number(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    } else if (!text.matches("\\d{1,18}")) {
      throw new Denied(
          Denied.Reason.INVALID,
          "'%s' must be a whole number of 0 or more, not '%s'.".formatted(name, text));
    }
    return OptionalLong.of(Long.parseLong(text));
  }

  public long requiredNumber(String name) {
    return number(name).orElseThrow(() -> missing(name));
  }

  /** One of the constants of {@code type}, written in lower case. */
  public <E extends Enum<E>> Optional<E> constant(String name, Class<E> type) {
    Map<String, E> constants = new TreeMap<>();
    EnumSet.allOf(type).forEach(each -> constants.put(each.name().toLowerCase(Locale.ROOT), each));
    String text = text(name);
    if (!text.isEmpty() && !constants.containsKey(text)) {
      throw new Denied(
          Denied.Reason.INVALID,
          "'%s' must be one of %s, not '%s'.".formatted(name, constants.keySet(), text));
    }
    return Optional.ofNullable(constants.get(text));
  }

  /** A key or a prefix, as {@link KeyNames} writes it. */
  public Optional<Key> key(String name) {
    try {
      return KeyNames.parse(text(name));
    } catch (IllegalArgumentException e) {
      throw new Denied(Denied.Reason.INVALID, "'%s' is no key: %s".formatted(name, e.getMessage()));
    }
  }

  public Key requiredKey(String name) {
    return key(name).orElseThrow(() -> missing(name));
  }

  /** The order ID of the moment to show; empty: the present. */
  public OptionalLong at() {
    return number("at");
  }

  /** The earlier moment of a comparison. */
  public OptionalLong since() {
    return OptionalLong.of(requiredNumber("since"));
  }

  public long offset() {
    return number("offset").orElse(0);
  }

  private static Denied missing(String name) {
    return new Denied(Denied.Reason.INVALID, "The parameter '%s' is missing.".formatted(name));
  }
}
