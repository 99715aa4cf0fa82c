package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Keeps secrets off all pages. Every stored value passes through here before it is shown. It knows
 * where Ordinal keeps secrets; in the keys of users, it can only go by names and forms.
 */
final class Redaction {
  static final String HIDDEN = "(hidden)";
  static final String HIDDEN_CHANGE = "(hidden, and different)";

  /** Webhooks have a signing secret, and often a token in their URL. */
  private static final List<String> SECRET_PREFIXES =
      List.of("ecs-secrets/", "ecs/webhooks/", "ordinal.access/");

  /** The names under it are those of services and definitions, and say nothing about a value. */
  private static final String CLUSTERS = "ecs/";

  /** A tokenizer is no secret, and neither is a number of tokens. */
  private static final String WORDS =
      "secret|passw(or)?d|credential|token(?!i[sz]|s[\"' ]{0,2}[=:] ?\\d{1,9}\\b)"
          + "|(private|api|access)[-_. ]?key";

  private static final Pattern SECRET_NAME = Pattern.compile(WORDS, Pattern.CASE_INSENSITIVE);

  /** An assignment to a secret's name, a private key in PEM, or a URL with a password. */
  private static final Pattern SECRET_TEXT =
      Pattern.compile(
          "(" + WORDS + ")\\w{0,40}[\"' ]{0,2}[=:]|private key-|://[^/@:\\s]*+:[^/@\\s]*+@",
          Pattern.CASE_INSENSITIVE);

  /** The fields of task definitions and jobs in which users pass text to their programs. */
  private static final List<String> FREE_TEXT =
      List.of("environment", "command", "entryPoint", "dockerLabels", "driverOpts", "options");

  /** In the keys of users, the other names say too little. */
  private static final List<String> VARIABLES = List.of("environment");

  private final List<String> freeText;

  private Redaction(List<String> freeText) {
    this.freeText = freeText;
  }

  /** Whether nothing of this key's value may be shown. */
  static boolean hidesAll(Key key) {
    String name = new String(key.toBytes(), StandardCharsets.ISO_8859_1);
    return SECRET_PREFIXES.stream().anyMatch(name::startsWith)
        || (!name.startsWith(CLUSTERS) && isSecretName(name));
  }

  /** Text has no fields that could be hidden one by one, so one secret hides all of it. */
  static boolean hidesText(Key key, byte[] value) {
    return hidesAll(key) || hasSecret(new String(value, StandardCharsets.ISO_8859_1));
  }

  /** The labels of a transaction or a pool, without secrets. */
  static Map<String, String> labels(Map<String, String> stored) {
    Map<String, String> shown = new LinkedHashMap<>();
    stored.forEach(
        (name, value) -> shown.put(name, isSecretName(name) || hasSecret(value) ? HIDDEN : value));
    return shown;
  }

  private static boolean isSecretName(String name) {
    return SECRET_NAME.matcher(name).find();
  }

  private static boolean hasSecret(String text) {
    return SECRET_TEXT.matcher(text).find();
  }

  /** A copy of the document of {@code key}, whose secrets are replaced at any depth. */
  static JsonNode withoutSecrets(Key key, JsonNode document) {
    return new Redaction(key.startsWith(Key.of(CLUSTERS)) ? FREE_TEXT : VARIABLES)
        .hide(document.deepCopy(), false);
  }

  /**
   * Returns the node, or what replaces it. {@code all} hides every value but the names of pairs.
   */
  private JsonNode hide(JsonNode node, boolean all) {
    if (node instanceof ObjectNode object) {
      hideFields(object, all);
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, hide(array.get(i), all));
      }
    } else if ((all && !node.isNull()) || (node.isString() && hasSecret(node.asString()))) {
      return StringNode.valueOf(HIDDEN);
    }
    return node;
  }

  private void hideFields(ObjectNode object, boolean all) {
    boolean isPair = object.path("name").isString() && object.has("value");
    boolean isSecretPair = isPair && isSecretName(object.get("name").asString());
    for (String field : List.copyOf(object.propertyNames())) {
      JsonNode value = object.get(field);
      boolean isSecret = isSecretName(value.isNumber() ? field + "=" + value : field);
      boolean isHidden = all || isSecretPair || isSecret || freeText.contains(field);
      object.set(field, hide(value, isHidden && !(isPair && field.equals("name"))));
    }
  }
}
