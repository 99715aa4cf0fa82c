package dev.ordinal.manager.fields;

import dev.ordinal.manager.fields.FieldTable.Field;
import dev.ordinal.manager.fields.FieldTable.Kind;
import dev.ordinal.manager.fields.FieldTable.Owner;
import dev.ordinal.manager.model.EcsException;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** Refuses a request, by name, for an operation or field that the manager would have to ignore. */
public final class RequestCheck {
  private final FieldTable table;
  private final boolean refusesUnknown;

  private RequestCheck(FieldTable table, boolean refusesUnknown) {
    this.table = table;
    this.refusesUnknown = refusesUnknown;
  }

  /**
   * Checks a request against a table. An unknown operation and a body that is no object pass: they
   * fail when the request is bound.
   *
   * @throws EcsException names the refused operation, or the first refused or unknown field
   */
  public static void check(FieldTable table, String operation, JsonNode request) {
    Owner known = table.owners().get(operation);
    if (known == null || known.kind() == Kind.OBJECT) {
      return;
    } else if (known.kind() == Kind.UNSUPPORTED) {
      throw new EcsException(
          EcsException.Kind.UNKNOWN_OPERATION,
          "The operation %s is not supported. %s",
          operation,
          known.note());
    }
    new RequestCheck(table, known.kind() != Kind.REPORT).checkObject(known, request, "");
  }

  private void checkObject(Owner owner, JsonNode object, String prefix) {
    for (Map.Entry<String, JsonNode> entry : object.properties()) {
      String name = entry.getKey();
      Field field = owner.fields().get(name);
      if (field != null) {
        checkField(field, entry.getValue(), prefix + name);
      } else if (refusesUnknown && !entry.getValue().isNull()) {
        throw EcsException.invalid(
            "The field %s%s is unknown. %s", prefix, name, hint(owner, name));
      }
    }
  }

  private void checkField(Field field, JsonNode value, String path) {
    if (field.support() == FieldTable.Support.REFUSED && !isNeutral(value)) {
      throw EcsException.invalid("The field %s is not supported. %s", path, field.note());
    } else if (field.object() == null) {
      return;
    }
    Owner inner = Objects.requireNonNull(table.owners().get(field.object()));
    if (value.isArray()) {
      for (int index = 0; index < value.size(); index++) {
        checkObject(inner, value.get(index), path + "[" + index + "].");
      }
    } else {
      checkObject(inner, value, path + ".");
    }
  }

  /** Whether the value asks for nothing: null, false, empty, or an object of such values. */
  private static boolean isNeutral(JsonNode value) {
    return switch (value.getNodeType()) {
      case NULL, MISSING -> true;
      case BOOLEAN -> !value.booleanValue();
      case STRING -> value.stringValue().isEmpty();
      case ARRAY -> value.isEmpty();
      case OBJECT -> value.valueStream().allMatch(RequestCheck::isNeutral);
      case NUMBER, BINARY, POJO -> false;
    };
  }

  private static String hint(Owner owner, String unknown) {
    return owner.fields().keySet().stream()
        .filter(unknown::equalsIgnoreCase)
        .findFirst()
        .map(name -> "Write " + name + ".")
        .orElseGet(() ->
            "%s has the fields %s."
                .formatted(owner.name(), String.join(", ", owner.fields().keySet())));
  }
}
