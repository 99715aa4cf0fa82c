package dev.ordinal.console.view;

import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The difference between two moments.
 *
 * @param total the number of things that differ
 * @param entries the first of them, by ID
 */
public record Comparison(int total, List<Entry> entries) {
  /** The most entries that a page shows. */
  public static final int ENTRIES_MAX = 200;

  /** What happened to a thing. */
  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED
  }

  /**
   * One thing that differs.
   *
   * @param more whether other fields differ too
   */
  public record Entry(String id, String name, Kind kind, List<Field> fields, boolean more) {
    private static Entry of(String id, String name, JsonNode before, JsonNode after) {
      List<Field> fields = FieldChanges.between(before, after);
      int shown = Math.min(fields.size(), FieldChanges.FIELDS_MAX);
      Kind kind =
          after.isMissingNode() ? Kind.REMOVED : before.isMissingNode() ? Kind.ADDED : Kind.CHANGED;
      return new Entry(id, name, kind, fields.subList(0, shown), fields.size() > shown);
    }
  }

  /** One fact that differs; null: it is absent at that moment. */
  public record Field(String name, @Nullable String before, @Nullable String after) {}

  /**
   * Compares two lists. Equal things are not looked at further.
   *
   * @param facts what is shown of a thing, by name and in order
   */
  static <T> Comparison of(
      List<T> before,
      List<T> after,
      Function<T, String> id,
      Function<T, String> name,
      Function<T, Map<String, String>> facts) {
    Map<String, T> old = before.stream().collect(Collectors.toMap(id, each -> each));
    Map<String, T> now = after.stream().collect(Collectors.toMap(id, each -> each));
    Function<Optional<T>, JsonNode> tree =
        thing ->
            thing
                .map(facts)
                .<JsonNode>map(JsonMapper.shared()::valueToTree)
                .orElse(MissingNode.getInstance());
    List<String> differing =
        Stream.concat(old.keySet().stream(), now.keySet().stream())
            .filter(each -> !Objects.equals(old.get(each), now.get(each)))
            .distinct()
            .filter(each -> !find(old, each).map(facts).equals(find(now, each).map(facts)))
            .sorted()
            .toList();
    return new Comparison(
        differing.size(),
        differing.stream()
            .limit(ENTRIES_MAX)
            .map(each ->
                Entry.of(
                    each,
                    find(now, each).or(() -> find(old, each)).map(name).orElseThrow(),
                    tree.apply(find(old, each)),
                    tree.apply(find(now, each))))
            .toList());
  }

  private static <T> Optional<T> find(Map<String, T> things, String id) {
    return Optional.ofNullable(things.get(id));
  }

  /** Compares the contents of a key; null: it does not exist. */
  public static Entry ofKey(Key key, @Nullable Content before, @Nullable Content after) {
    return Entry.of(KeyNames.of(key), KeyNames.of(key), tree(key, before), tree(key, after));
  }

  /** A change for a viewer who may not read what the key held before. */
  public static Entry ofChange(Change change) {
    Entry entry = ofKey(change.key(), null, change.content());
    boolean isRewrite = !change.isDeletion() && !change.priorOrder().equals(OrderId.NONE);
    return isRewrite
        ? new Entry(entry.id(), entry.name(), Kind.CHANGED, entry.fields(), entry.more())
        : entry;
  }

  private static JsonNode tree(Key key, @Nullable Content content) {
    ObjectNode facts = JsonMapper.shared().createObjectNode();
    return switch (content) {
      case null -> MissingNode.getInstance();
      case Counter counter ->
          facts
              .put("value", counter.value())
              .put("bounds", counter.low() + " to " + counter.high());
      case Value value ->
          ShownContent.document(key, value)
              .orElseGet(
                  () -> facts.put("value", ShownContent.of(key, value, ShownContent.WHOLE).text()));
    };
  }
}
