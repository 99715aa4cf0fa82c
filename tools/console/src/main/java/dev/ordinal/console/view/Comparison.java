package dev.ordinal.console.view;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
  public record Entry(String id, String name, Kind kind, List<Field> fields, boolean more) {}

  /** One fact that differs; null: it is absent at that moment. */
  public record Field(String name, @Nullable String before, @Nullable String after) {}

  /** Something that is shown of a thing; its value is null if the thing has none. */
  public record Fact<T>(String name, Function<T, @Nullable Object> value) {
    private @Nullable Object of(@Nullable T thing) {
      return thing == null ? null : value.apply(thing);
    }

    boolean differs(@Nullable T before, @Nullable T after) {
      return !Objects.equals(of(before), of(after));
    }

    Field change(@Nullable T before, @Nullable T after) {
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
    List<Field> fields = RowChanges.between(before, after);
    int shown = Math.min(fields.size(), FieldChanges.FIELDS_MAX);
    Kind kind = after == null ? Kind.REMOVED : before == null ? Kind.ADDED : Kind.CHANGED;
    String name = KeyNames.of(key);
    return new Entry(name, name, kind, fields.subList(0, shown), fields.size() > shown);
  }

  /** Whether two versions of a key differ, if only in their allocations or in how they end. */
  public static boolean differ(@Nullable Row before, @Nullable Row after) {
    return RowChanges.exist(before, after);
  }

  /** A change for a viewer who may not read what the key held before. */
  public static Entry ofChange(Change change) {
    Entry entry = ofKey(change.key(), null, change.row());
    boolean isRewrite = !change.isDeletion() && !change.priorOrder().equals(OrderId.NONE);
    return isRewrite
        ? new Entry(entry.id(), entry.name(), Kind.CHANGED, entry.fields(), entry.more())
        : entry;
  }
}
