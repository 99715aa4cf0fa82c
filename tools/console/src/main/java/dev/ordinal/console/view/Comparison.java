package dev.ordinal.console.view;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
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

  private static final Fact<Row> ALLOCATIONS = new Fact<>("(allocations)", Comparison::allocations);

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
    private static Entry of(String id, JsonNode before, JsonNode after, List<Field> first) {
      List<Field> fields = new ArrayList<>(first);
      fields.addAll(FieldChanges.between(before, after));
      int shown = Math.min(fields.size(), FieldChanges.FIELDS_MAX);
      Kind kind =
          after.isMissingNode() ? Kind.REMOVED : before.isMissingNode() ? Kind.ADDED : Kind.CHANGED;
      return new Entry(id, id, kind, fields.subList(0, shown), fields.size() > shown);
    }
  }

  /** One fact that differs; null: it is absent at that moment. */
  public record Field(String name, @Nullable String before, @Nullable String after) {}

  /** Something that is shown of a thing; its value is null if the thing has none. */
  public record Fact<T>(String name, Function<T, @Nullable Object> value) {
    private @Nullable Object of(@Nullable T thing) {
      return thing == null ? null : value.apply(thing);
    }

    private boolean differs(@Nullable T before, @Nullable T after) {
      return !Objects.equals(of(before), of(after));
    }

    private Field change(@Nullable T before, @Nullable T after) {
      return new Field(name, Objects.toString(of(before), null), Objects.toString(of(after), null));
    }
  }

  /** Compares the facts of the things in two lists, which are sorted by ID. */
  public static <T> Comparison of(
      List<T> before,
      List<T> after,
      Function<T, String> id,
      Function<T, String> name,
      List<Fact<T>> facts) {
    PeekingIterator<T> earlier = Iterators.peekingIterator(before.iterator());
    PeekingIterator<T> later = Iterators.peekingIterator(after.iterator());
    List<Entry> entries = new ArrayList<>();
    int total = 0;
    while (earlier.hasNext() || later.hasNext()) {
      int order = compareNext(earlier, later, id);
      T thing = order < 0 ? earlier.peek() : later.peek();
      T old = order <= 0 ? earlier.next() : null;
      T now = order >= 0 ? later.next() : null;
      if (Iterables.any(facts, fact -> fact.differs(old, now)) && total++ < ENTRIES_MAX) {
        Kind kind = order == 0 ? Kind.CHANGED : order < 0 ? Kind.REMOVED : Kind.ADDED;
        List<Field> fields =
            facts.stream()
                .filter(fact -> fact.differs(old, now))
                .map(fact -> fact.change(old, now))
                .toList();
        entries.add(new Entry(id.apply(thing), name.apply(thing), kind, fields, false));
      }
    }
    return new Comparison(total, entries);
  }

  /** A list that has ended comes last. */
  private static <T> int compareNext(
      PeekingIterator<T> one, PeekingIterator<T> other, Function<T, String> id) {
    return one.hasNext() && other.hasNext()
        ? id.apply(one.peek()).compareTo(id.apply(other.peek()))
        : Boolean.compare(other.hasNext(), one.hasNext());
  }

  /** Compares the contents of a key; null: it does not exist. */
  public static Entry ofKey(Key key, @Nullable Row before, @Nullable Row after) {
    List<Field> held =
        ALLOCATIONS.differs(before, after) ? List.of(ALLOCATIONS.change(before, after)) : List.of();
    return Entry.of(KeyNames.of(key), tree(before), tree(after), held);
  }

  /** Whether two contents of a key differ, if only in their allocations. */
  public static boolean differ(@Nullable Row before, @Nullable Row after) {
    return !Objects.equals(content(before), content(after)) || ALLOCATIONS.differs(before, after);
  }

  private static @Nullable Content content(@Nullable Row row) {
    return row == null ? null : row.content();
  }

  private static @Nullable String allocations(Row row) {
    return !row.allocations().isEmpty()
        ? row.allocations().stream()
            .map(each -> KeyNames.of(each.pool()) + ": " + each.amounts())
            .collect(Collectors.joining(", "))
        : null;
  }

  /** A change for a viewer who may not read what the key held before. */
  public static Entry ofChange(Change change) {
    Entry entry = ofKey(change.key(), null, change.row());
    boolean isRewrite = !change.isDeletion() && !change.priorOrder().equals(OrderId.NONE);
    return isRewrite
        ? new Entry(entry.id(), entry.name(), Kind.CHANGED, entry.fields(), entry.more())
        : entry;
  }

  private static JsonNode tree(@Nullable Row row) {
    if (row == null) {
      return MissingNode.getInstance();
    }
    ObjectNode facts = JsonMapper.shared().createObjectNode();
    return switch (row.content()) {
      case Counter counter ->
          facts
              .put("value", counter.value())
              .put("bounds", counter.low() + " to " + counter.high());
      case Value value ->
          ShownContent.document(row.key(), value)
              .orElseGet(() -> facts.put("value", ShownContent.of(row, ShownContent.WHOLE).text()));
    };
  }
}
