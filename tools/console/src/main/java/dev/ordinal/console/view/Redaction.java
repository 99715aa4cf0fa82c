package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Keeps secrets off all pages. Every stored value passes through here before it is shown. */
final class Redaction {
  static final String HIDDEN = "(hidden)";

  /** Webhooks have a signing secret, and often a token in their URL. */
  private static final List<String> SECRET_PREFIXES =
      List.of("ecs-secrets/", "ecs/webhooks/", "ordinal.access/");

  /** The names under it are those of services and definitions, and say nothing about a value. */
  private static final String CLUSTERS = "ecs/";

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "secret|passw(or)?d|credential|token|(private|api|access)[-_.]?key",
          Pattern.CASE_INSENSITIVE);

  /** A list of variables with {@code name} and {@code value}, as in a task definition. */
  private static final String ENVIRONMENT = "environment";

  private Redaction() {}

  /** Whether nothing of this key's value may be shown. */
  static boolean hidesAll(Key key) {
    String name = new String(key.toBytes(), StandardCharsets.ISO_8859_1);
    return SECRET_PREFIXES.stream().anyMatch(name::startsWith)
        || (!name.startsWith(CLUSTERS) && isSecret(name));
  }

  static boolean isSecret(String name) {
    return SECRET_NAME.matcher(name).find();
  }

  /** Replaces the secrets in a document, at any depth. */
  static void hideIn(JsonNode document) {
    if (document instanceof ObjectNode object) {
      for (String field : List.copyOf(object.propertyNames())) {
        JsonNode value = object.get(field);
        if (field.equals(ENVIRONMENT)) {
          value.forEach(Redaction::hideValueOf);
        }
        if (isSecret(field) && !value.isNull() && !(value.isContainer() && value.isEmpty())) {
          object.put(field, HIDDEN);
        }
      }
    }
    document.forEach(Redaction::hideIn);
  }

  private static void hideValueOf(JsonNode variable) {
    if (variable instanceof ObjectNode pair && pair.has("value")) {
      pair.put("value", HIDDEN);
    }
  }
}
