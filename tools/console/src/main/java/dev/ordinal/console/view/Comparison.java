package dev.ordinal.console.view;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The difference between two moments.
 *
 * @param total the number of things that differ
 * @param entries the first of them, by ID
 */
public record Comparison(int total, List<Entry> entries) {
  /** The most entries that a page shows. */
  public static final int ENTRIES_MAX = 200;

  private static final int FIELDS_MAX = 12;

  /** What happened to a thing. */
  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED
  }

  /** One thing that differs. */
  public record Entry(String id, String name, Kind kind, List<Field> fields) {}

  /** One fact that differs; null: it is absent at that moment. */
  public record Field(String name, @Nullable String before, @Nullable String after) {}

  /** A thing at one moment, as named facts in the order in which they are shown. */
  record Facts(String name, Map<String, String> values) {}

  /** Compares things by ID. */
  static Comparison of(Map<String, Facts> before, Map<String, Facts> after) {
    SortedSet<String> ids = new TreeSet<>(before.keySet());
    ids.addAll(after.keySet());
    ids.removeIf(id -> Objects.equals(before.get(id), after.get(id)));
    return new Comparison(
        ids.size(),
        ids.stream()
            .limit(ENTRIES_MAX)
            .map(id -> entry(id, before.get(id), after.get(id)))
            .toList());
  }

  /** Compares the contents of a key; null: it does not exist. */
  public static Entry ofKey(Key key, @Nullable Content before, @Nullable Content after) {
    return entry(
        KeyNames.of(key),
        before == null ? null : facts(key, before),
        after == null ? null : facts(key, after));
  }

  private static Entry entry(String id, @Nullable Facts before, @Nullable Facts after) {
    Map<String, String> old = before == null ? Map.of() : before.values();
    Map<String, String> now = after == null ? Map.of() : after.values();
    List<Field> fields =
        Stream.concat(now.keySet().stream(), old.keySet().stream())
            .distinct()
            .filter(name -> !Objects.equals(old.get(name), now.get(name)))
            .limit(FIELDS_MAX)
            .map(name ->
                new Field(brief(name), briefOrNull(old.get(name)), briefOrNull(now.get(name))))
            .toList();
    if (after == null) {
      return new Entry(id, Objects.requireNonNull(before).name(), Kind.REMOVED, fields);
    }
    return new Entry(id, after.name(), before == null ? Kind.ADDED : Kind.CHANGED, fields);
  }

  private static @Nullable String briefOrNull(@Nullable String text) {
    return text == null ? null : brief(text);
  }

  private static String brief(String text) {
    return text.length() > ShownContent.BRIEF ? text.substring(0, ShownContent.BRIEF) + "…" : text;
  }

  private static Facts facts(Key key, Content content) {
    Map<String, String> values = new LinkedHashMap<>();
    ShownContent shown = ShownContent.of(key, content, ShownContent.WHOLE);
    if (content instanceof Value value && shown.form() == ShownContent.Form.JSON) {
      flatten("", ShownContent.document(value).orElseThrow(), values);
    } else {
      values.put("value", shown.text());
    }
    if (content instanceof Counter counter) {
      values.put("bounds", counter.low() + " to " + counter.high());
    }
    return new Facts(KeyNames.of(key), values);
  }

  private static void flatten(String path, JsonNode node, Map<String, String> values) {
    if (node.isObject()) {
      String start = path.isEmpty() ? "" : path + ".";
      node.properties().forEach(field -> flatten(start + field.getKey(), field.getValue(), values));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        flatten(path + "[" + i + "]", node.get(i), values);
      }
    } else {
      values.put(path, node.isString() ? node.asString() : node.toString());
    }
  }
}
