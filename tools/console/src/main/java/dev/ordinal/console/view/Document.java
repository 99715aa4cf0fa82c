package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A tree of fields.
 *
 * @param stored only to be compared, never to be shown
 * @param shown the same fields, with their secrets hidden
 */
record Document(JsonNode stored, JsonNode shown) {
  static final Document NONE = plain(MissingNode.getInstance());

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** For a tree without secrets. */
  static Document plain(JsonNode tree) {
    return new Document(tree, tree);
  }

  /** Empty if the value is neither a JSON object nor an array, or is hidden as a whole. */
  static Optional<Document> of(Key key, Value value) {
    if (Redaction.hidesAll(key)) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.readTree(value.toBytes()))
          .filter(JsonNode::isContainer)
          .map(stored -> new Document(stored, Redaction.withoutSecrets(key, stored)));
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }

  /** Whether any part of it is hidden. */
  boolean hides() {
    return !stored.equals(shown);
  }

  Document field(String name) {
    return new Document(stored.path(name), shown.path(name));
  }

  Document item(int index) {
    return new Document(stored.path(index), shown.path(index));
  }
}
