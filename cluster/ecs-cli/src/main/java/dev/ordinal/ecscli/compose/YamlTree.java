package dev.ordinal.ecscli.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads YAML as trees, with aliases and merge keys expanded. Numbers stay the text that was
 * written, so that the version 1.10 and the commit 1234e56 do not change.
 */
final class YamlTree {
  /** Compose files need ten. The limit protects the recursive methods that read the tree. */
  private static final int DEPTH_MAX = 100;

  /** A few nested aliases can expand to more than fits into memory. */
  private static final int VALUES_MAX = 1_000_000;

  private static final int CHARACTERS_MAX = 16_000_000;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /**
   * One document of a file.
   *
   * @param replaced the paths of the keys with the tag {@code !reset} or {@code !override}
   */
  record Document(ObjectNode tree, List<List<String>> replaced) {}

  private final List<String> path = new ArrayList<>();
  private final List<List<String>> replaced = new ArrayList<>();
  private int values;
  private long characters;

  /** Parses {@code text}. The limits count all texts that this object has read. */
  List<Document> read(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setSchema(new FailsafeSchema())
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            // One buffer, so that no pair of surrogates is split.
            .setBufferSize(text.length() + 1)
            .build();
    List<Document> documents = new ArrayList<>();
    try {
      String checked = checked(text, new Parse(settings));
      for (Node root : new Compose(settings).composeAllFromString(checked)) {
        replaced.clear();
        documents.add(new Document(Forms.map(value(root, 0)), List.copyOf(replaced)));
      }
    } catch (MarkedYamlEngineException wrong) {
      int line = line(wrong.getProblemMark());
      throw new IllegalArgumentException(
          "line %d is not valid YAML: %s%s".formatted(line, wrong.getProblem(), hint(text, line)),
          wrong);
    } catch (YamlEngineException wrong) {
      throw new IllegalArgumentException("this is not valid YAML: " + wrong.getMessage(), wrong);
    }
    return documents;
  }

  /**
   * Checks the syntax and the depth. YAML allows tabs between tokens but the parser does not, so
   * each tab at which it stops is replaced by a space, unless it indents a line.
   */
  private static String checked(String given, Parse parser) {
    String text = given;
    for (long parsed = 0; ; parsed += text.length()) {
      try {
        checkDepth(parser.parseString(text));
        return text;
      } catch (MarkedYamlEngineException wrong) {
        int at = text.offsetByCodePoints(0, wrong.getProblemMark().map(Mark::getIndex).orElse(0));
        int start = text.lastIndexOf('\n', at) + 1;
        if (!text.startsWith("\t", at)
            || text.substring(start, at).isBlank()
            || parsed > CHARACTERS_MAX) {
          throw wrong;
        }
        text = text.substring(0, at) + ' ' + text.substring(at + 1);
      }
    }
  }

  private static int line(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }

  /** Names a blank that looks like a space. Such blanks are hard to find. */
  private static String hint(String text, int line) {
    if (text.lines().skip(line - 1).limit(1).anyMatch(each -> each.contains("\t"))) {
      return "; the line has a tab, use spaces";
    }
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
        checkDepth(depth);
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
  }

  private static void checkDepth(int depth) {
    if (depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "lists and maps can be nested %d deep, these are deeper".formatted(DEPTH_MAX));
    }
  }

  private void count(Node node) {
    values++;
    characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    if (values > VALUES_MAX || characters > CHARACTERS_MAX) {
      throw new IllegalArgumentException(
          "a project has at most %d values and %d characters, with aliases expanded"
              .formatted(VALUES_MAX, CHARACTERS_MAX));
    }
  }

  private JsonNode value(Node node, int depth) {
    checkDepth(depth);
    count(node);
    return switch (node) {
      case MappingNode mapping -> map(mapping, depth);
      case SequenceNode sequence -> {
        ArrayNode list = NODES.arrayNode();
        sequence.getValue().forEach(item -> list.add(value(item, depth + 1)));
        yield list;
      }
      case ScalarNode scalar when scalar.isPlain() -> plain(scalar.getValue());
      case ScalarNode scalar -> NODES.stringNode(scalar.getValue());
      default -> throw new IllegalStateException("unknown kind of node: " + node.getNodeType());
    };
  }

  private static JsonNode plain(String text) {
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> NODES.nullNode();
      case "True", "TRUE", "False", "FALSE" -> NODES.stringNode(text.toLowerCase(Locale.ROOT));
      default -> NODES.stringNode(text);
    };
  }

  /** The map's own keys override those of {@code <<}, where earlier maps override later ones. */
  private ObjectNode map(MappingNode mapping, int depth) {
    ObjectNode map = NODES.objectNode();
    SortedSet<String> own = new TreeSet<>();
    for (NodeTuple entry : mapping.getValue()) {
      String key = key(entry.getKeyNode());
      if (key.equals("<<")) {
        JsonNode merged = value(entry.getValueNode(), depth + 1);
        for (JsonNode each : merged.isArray() ? Forms.items(merged) : List.of(merged)) {
          Forms.map(each).forEachEntry(map::putIfAbsent);
        }
      } else if (own.add(key)) {
        put(map, key, entry.getValueNode(), depth);
      } else {
        throw new IllegalArgumentException(
            "line %d repeats the key %s".formatted(line(entry.getKeyNode().getStartMark()), key));
      }
    }
    return map;
  }

  private String key(Node node) {
    count(node);
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw new IllegalArgumentException(
        "line %d has a list or a map as a key; put quotes around a text that starts with { or ["
            .formatted(line(node.getStartMark())));
  }

  private void put(ObjectNode map, String key, Node node, int depth) {
    String tag = node.getTag().getValue();
    path.add(key);
    if (tag.equals("!reset") || tag.equals("!override")) {
      values += path.size();
      replaced.add(List.copyOf(path));
    }
    if (tag.equals("!reset")) {
      map.remove(key);
    } else {
      map.set(key, value(node, depth + 1));
    }
    path.removeLast();
  }
}
