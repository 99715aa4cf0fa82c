package dev.ordinal.ecscli.compose;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a YAML file as a tree, with all aliases expanded. */
final class YamlTree {

  /** Compose files need ten. The limit protects the recursive methods that read the tree. */
  private static final int DEPTH_MAX = 100;

  /** A few nested aliases can expand to more than fits into memory. */
  private static final int VALUES_MAX = 1_000_000;

  private int left = VALUES_MAX;

  private YamlTree() {}

  /** Parses {@code text}; throws {@link IllegalArgumentException} with the reason if it cannot. */
  static JsonNode read(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            // The schema that has '<<', by which services share keys.
            .setSchema(new CoreSchema())
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .build();
    try {
      checkDepth(new Parse(settings).parseString(text));
      Object tree = new Load(settings).loadFromString(text);
      new YamlTree().count(tree, 0);
      return JsonMapper.shared().valueToTree(tree);
    } catch (YamlEngineException wrong) {
      throw new IllegalArgumentException(
          "this is not valid YAML: " + wrong.getMessage() + oddBlank(text), wrong);
    }
  }

  /** A blank that only looks like one comes with text from web pages, and is hard to find. */
  private static String oddBlank(String text) {
    int at = text.indexOf('\u00a0');
    return at < 0
        ? ""
        : "; line %d has a no-break space where a plain one may be meant"
            .formatted(text.substring(0, at + 1).lines().count());
  }

  private static void checkDepth(Iterable<Event> events) {
    int depth = 0;
    for (Event event : events) {
      if (event instanceof CollectionStartEvent) {
        depth++;
        check(depth);
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
  }

  private static void check(int depth) {
    if (depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "lists and maps can be nested %d deep, these are deeper".formatted(DEPTH_MAX));
    }
  }

  private void count(@Nullable Object value, int depth) {
    check(depth);
    left--;
    if (left < 0) {
      throw new IllegalArgumentException(
          "a file has at most %d values, with aliases expanded; this one has more"
              .formatted(VALUES_MAX));
    }
    inside(value).forEach(each -> count(each, depth + 1));
  }

  private static Stream<?> inside(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.values().stream();
      case Collection<?> list -> list.stream();
      case null, default -> Stream.empty();
    };
  }
}
