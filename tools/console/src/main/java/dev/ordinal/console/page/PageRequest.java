package dev.ordinal.console.page;

import dev.ordinal.client.AccessRule;
import dev.ordinal.client.Key;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.source.StoreContents;
import dev.ordinal.console.view.KeyNames;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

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
    viewer.require(AccessRule.Right.READ, StoreContents.CLUSTERS);
    return required("cluster");
  }

  private static Denied missing(String name) {
    return new Denied(Denied.Reason.INVALID, "The parameter '%s' is missing.".formatted(name));
  }
}
