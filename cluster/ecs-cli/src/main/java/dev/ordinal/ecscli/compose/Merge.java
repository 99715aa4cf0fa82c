package dev.ordinal.ecscli.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compose's rules for overriding one file or service with another. Both are in the {@linkplain
 * LongSyntax long syntax}, and neither is changed.
 */
final class Merge {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private Merge() {}

  static ObjectNode files(ObjectNode base, ObjectNode override) {
    ObjectNode merged = NODES.objectNode().setAll(base);
    override.forEachEntry((key, value) -> {
      JsonNode old = base.path(key);
      merged.set(key, key.equals("services") ? allServices(old, value) : values("*", old, value));
    });
    return merged;
  }

  private static ObjectNode allServices(JsonNode base, JsonNode override) {
    ObjectNode merged = NODES.objectNode().setAll(Forms.map(base));
    override.forEachEntry((name, service) -> merged.set(name, services(base.path(name), service)));
    return merged;
  }

  static ObjectNode services(JsonNode base, JsonNode override) {
    return maps("", Forms.map(base), Forms.map(override));
  }

  /** A copy of {@code tree} without the key at {@code path}. */
  static ObjectNode without(ObjectNode tree, List<String> path) {
    ObjectNode copy = NODES.objectNode().setAll(tree);
    if (path.size() == 1) {
      copy.remove(path.getFirst());
    } else if (tree.path(path.getFirst()) instanceof ObjectNode inner) {
      copy.set(path.getFirst(), without(inner, path.subList(1, path.size())));
    }
    return copy;
  }

  private static ObjectNode maps(String prefix, ObjectNode base, ObjectNode override) {
    ObjectNode merged = NODES.objectNode().setAll(base);
    override.forEachEntry(
        (key, value) -> merged.set(key, values(prefix + key, base.path(key), value)));
    return merged;
  }

  /**
   * @param path the keys from the service to the value, joined by dots
   */
  private static JsonNode values(String path, JsonNode base, JsonNode override) {
    if (isReplaced(path, base, override)) {
      return override;
    } else if (override.isNull() && !base.isMissingNode()) {
      return base;
    } else if (base instanceof ObjectNode old && override instanceof ObjectNode map) {
      return maps(path + ".", old, map);
    } else if (!override.isArray()) {
      return override;
    }
    Map<Object, JsonNode> items = new LinkedHashMap<>();
    Stream.concat(base.isArray() ? base.valueStream() : Stream.empty(), override.valueStream())
        .forEach(item -> items.put(identity(path, item), item));
    return NODES.arrayNode().addAll(items.values());
  }

  private static boolean isReplaced(String path, JsonNode base, JsonNode override) {
    return switch (path) {
      case "command", "entrypoint", "healthcheck.test" -> true;
      case "logging" ->
          base.has("driver")
              && override.has("driver")
              && !base.path("driver").equals(override.path("driver"));
      default -> path.startsWith("environment.") || path.startsWith("ulimits.");
    };
  }

  /** An item replaces an earlier one with the same identity. */
  private static Object identity(String path, JsonNode item) {
    return switch (path) {
      case "volumes" -> item.path("target");
      case "secrets", "configs" -> item.has("target") ? item.path("target") : item.path("source");
      case "env_file" -> item.path("path");
      case "ports" ->
          Stream.of("host_ip", "published", "target", "protocol").map(item::path).toList();
      default -> item;
    };
  }
}
