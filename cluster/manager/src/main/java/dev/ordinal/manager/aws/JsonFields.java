package dev.ordinal.manager.aws;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The parameters of a call in the JSON protocol. */
final class JsonFields {
  private static final WireJson JSON =
      new WireJson(
          Times.MILLIS, why -> new EcsException(EcsException.Kind.SERIALIZATION, "%s", why));

  private final JsonNode fields;

  /** Refuses all parameters but the {@code known}. */
  JsonFields(AwsCall call, List<String> known) {
    this(call, JSON.read(call.body(), JsonNode.class), known);
  }

  /** The same for an object inside the call. */
  JsonFields(AwsCall call, JsonNode fields, List<String> known) {
    this.fields = fields;
    for (String name : fields.propertyNames()) {
      if (!known.contains(name)) {
        throw AwsException.invalid(
            "Ordinal's %s has no parameter %s. It has %s.", call.name(), name, known);
      }
    }
  }

  String text(String name) {
    if (!fields.path(name).isString()) {
      throw AwsException.invalid("The parameter %s is required, as a string.", name);
    }
    return fields.path(name).asString();
  }

  int number(String name, int min, int max) {
    if (!fields.has(name)) {
      throw AwsException.invalid("The parameter %s is required.", name);
    }
    return number(name, min, min, max);
  }

  int number(String name, int usual, int min, int max) {
    JsonNode value = fields.path(name);
    if (value.isMissingNode()) {
      return usual;
    } else if (!value.isInt() || value.intValue() < min || value.intValue() > max) {
      throw AwsException.invalid("%s must be from %d to %d, not %s.", name, min, max, value);
    }
    return value.intValue();
  }

  Stream<JsonNode> list(String name) {
    return fields.path(name).valueStream();
  }

  /** Returns a copy of all parameters. */
  ObjectNode copy() {
    return fields instanceof ObjectNode object
        ? object.deepCopy()
        : JsonMapper.shared().createObjectNode();
  }
}
