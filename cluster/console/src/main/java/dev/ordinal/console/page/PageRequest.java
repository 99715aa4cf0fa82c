package dev.ordinal.console.page;

import dev.ordinal.client.AccessRule;
import dev.ordinal.client.Key;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.source.StoreContents;
import dev.ordinal.console.view.KeyNames;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The parameters of a request, and who makes it. Wrong ones are {@link Denied}. */
public record PageRequest(Viewer viewer, Map<String, String> parameters) {
  /** Empty if it is missing. */
  String text(String name) {
    return parameters.getOrDefault(name, "");
  }

  String required(String name) {
    if (text(name).isEmpty()) {
      throw missing(name);
    }
    return text(name);
  }

  OptionalLong number(String name) {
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

  long requiredNumber(String name) {
    return number(name).orElseThrow(() -> missing(name));
  }

  /** One of the constants of {@code type}, written in lower case. */
  <E extends Enum<E>> Optional<E> constant(String name, Class<E> type) {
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
  Optional<Key> key(String name) {
    try {
      return KeyNames.parse(text(name));
    } catch (IllegalArgumentException e) {
      throw new Denied(Denied.Reason.INVALID, "'%s' is no key: %s".formatted(name, e.getMessage()));
    }
  }

  Key requiredKey(String name) {
    return key(name).orElseThrow(() -> missing(name));
  }

  /** The order ID of the moment to show; empty: the present. */
  OptionalLong at() {
    return number("at");
  }

  /** The earlier moment of a comparison. */
  OptionalLong since() {
    return OptionalLong.of(requiredNumber("since"));
  }

  long offset() {
    return number("offset").orElse(0);
  }

  /** The name of the cluster, if the viewer may read clusters. */
  String readableCluster() {
    return cluster(AccessRule.Right.READ);
  }

  /** The same for another right. A team needs none on the keys, because its ownership limits it. */
  String cluster(AccessRule.Right right) {
    if (!viewer.rights().in(text("cluster")).isMember()) {
      viewer.require(right, StoreContents.CLUSTERS);
    }
    return required("cluster");
  }

  private static Denied missing(String name) {
    return new Denied(Denied.Reason.INVALID, "The parameter '%s' is missing.".formatted(name));
  }
}
