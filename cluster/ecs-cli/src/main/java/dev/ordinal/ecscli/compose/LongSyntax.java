package dev.ordinal.ecscli.compose;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rewrites a service so that each key has one form and paths are absolute. Services in this form
 * can be merged, whichever syntax and folder they came from.
 *
 * @param folder the folder to which the service's paths are relative
 */
record LongSyntax(Folder folder) {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Folder ROOT = new Folder("/", "/");

  ObjectNode of(String name, JsonNode service) {
    ObjectNode result = NODES.objectNode();
    Place.at("service " + name, () -> Forms.map(service))
        .forEachEntry((key, value) ->
            result.set(key, Place.at(key + " of service " + name, () -> value(key, value))));
    return result;
  }

  /** A copy of the top-level {@code secrets} or {@code configs}, with absolute paths. */
  ObjectNode files(JsonNode declared) {
    ObjectNode copy = Forms.map(declared).deepCopy();
    for (JsonNode each : copy) {
      each.optional("file")
          .map(Forms::text)
          .ifPresent(path -> Forms.map(each).put("file", folder.resolve(path)));
    }
    return copy;
  }

  private JsonNode value(String key, JsonNode value) {
    return switch (key) {
      case "environment", "labels", "sysctls" -> pairs(value);
      case "depends_on", "networks" -> value.isArray() ? keys(value) : value;
      case "dns", "dns_search", "tmpfs" -> each(oneOrMore(value), item -> item);
      case "extra_hosts" -> hosts(value);
      case "env_file" -> each(oneOrMore(value), this::envFile);
      case "ports" -> PortSyntax.longForm(value);
      case "volumes" -> each(Forms.items(value), this::mount);
      case "secrets", "configs" -> each(Forms.items(value), item -> entry("source", item));
      default -> value;
    };
  }

  private static List<JsonNode> oneOrMore(JsonNode value) {
    return value.isString() ? List.of(value) : Forms.items(value);
  }

  private static ArrayNode each(List<JsonNode> items, UnaryOperator<JsonNode> form) {
    return NODES.arrayNode().addAll(items.stream().map(form).toList());
  }

  /** A copy of a map, or a map that has the text {@code item} under {@code key}. */
  private static ObjectNode entry(String key, JsonNode item) {
    return item instanceof ObjectNode map
        ? map.deepCopy()
        : NODES.objectNode().put(key, Forms.text(item));
  }

  private static ObjectNode pairs(JsonNode value) {
    ObjectNode map = NODES.objectNode();
    Forms.pairs(value).forEach((key, text) -> map.put(key, text.orElse(null)));
    return map;
  }

  private static ObjectNode keys(JsonNode names) {
    ObjectNode map = NODES.objectNode();
    Forms.list(names).forEach(map::putObject);
    return map;
  }

  /** A list of {@code NAME=ADDRESS}, because a name can have several addresses. */
  private static ArrayNode hosts(JsonNode value) {
    ArrayNode hosts = NODES.arrayNode();
    if (value.isObject()) {
      value.forEachEntry(
          (name, addresses) -> Forms.list(addresses).forEach(each -> hosts.add(name + "=" + each)));
    } else {
      Forms.list(value)
          .forEach(line -> hosts.add(line.contains("=") ? line : line.replaceFirst(":", "=")));
    }
    return hosts;
  }

  private ObjectNode envFile(JsonNode item) {
    ObjectNode file = entry("path", item);
    return file.put("path", folder.resolve(Forms.text(file.path("path"))));
  }

  private ObjectNode mount(JsonNode item) {
    ObjectNode mount = item instanceof ObjectNode map ? map.deepCopy() : mount(Forms.text(item));
    String source = Forms.isAbsent(mount.path("source")) ? "" : Forms.text(mount.path("source"));
    boolean isPath = source.startsWith("/") || source.startsWith(".") || source.startsWith("~");
    mount.putIfAbsent("type", NODES.stringNode(isPath ? "bind" : "volume"));
    if (source.isEmpty()) {
      mount.remove("source");
    } else if (isPath || Forms.text(mount.path("type")).equals("bind")) {
      mount.put("type", "bind").put("source", folder.resolve(source));
    }
    String target = Forms.text(mount.path("target"));
    return mount.put("target", target.startsWith("/") ? ROOT.resolve(target) : target);
  }

  /** Reads {@code [SOURCE:]TARGET[:OPTION,...]}. */
  private static ObjectNode mount(String text) {
    List<String> parts = new ArrayList<>(Splitter.on(':').splitToList(text));
    if (parts.size() > 3 || parts.contains("")) {
      throw new IllegalArgumentException(
          "a volume is [SOURCE:]TARGET[:ro], not '%s'".formatted(Forms.brief(text)));
    }
    ObjectNode mount = NODES.objectNode();
    if (parts.size() == 3 || (parts.size() == 2 && parts.getLast().matches("r[ow]"))) {
      for (String option : Splitter.on(',').split(parts.removeLast())) {
        switch (option) {
          case "ro", "rw" -> mount.put("read_only", Boolean.toString(option.equals("ro")));
          default -> mount.withObjectProperty("options").put(option, "true");
        }
      }
    }
    mount.put("target", parts.removeLast());
    return parts.isEmpty() ? mount : mount.put("source", parts.getFirst());
  }
}
