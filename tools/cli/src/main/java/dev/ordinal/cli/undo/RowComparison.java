package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two states by merging their rows in key order, in constant memory. */
public final class RowComparison {
  private final Iterator<Row> rows;
  private final BiConsumer<Key, @Nullable KeyContent> onKey;
  private final Consumer<KeyDifference> each;
  private @Nullable Row next;

  private RowComparison(
      Iterator<Row> rows,
      BiConsumer<Key, @Nullable KeyContent> onKey,
      Consumer<KeyDifference> each) {
    this.rows = rows;
    this.onKey = onKey;
    this.each = each;
  }

  /**
   * Passes the differences under {@code prefix} to {@code each}, ascending. A key that was written
   * again with the same content and lease does not differ, but one with a new time to live does.
   *
   * @param onKey gets each key of either state, with its earlier content
   */
  public static void compare(
      PastRows before,
      Snapshot after,
      String prefix,
      BiConsumer<Key, @Nullable KeyContent> onKey,
      Consumer<KeyDifference> each) {
    try (Stream<Row> rows = after.scan(under(prefix))) {
      RowComparison comparison = new RowComparison(rows.iterator(), onKey, each);
      comparison.advance();
      before.scan(prefix, comparison::meet);
      comparison.addUntil(null);
    }
  }

  /** The keys that start with {@code prefix}; all keys if it is empty. */
  public static KeyRange under(String prefix) {
    return prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
  }

  private void meet(Row earlier) {
    Key key = earlier.key();
    addUntil(key);
    KeyContent before = KeyContent.read(earlier);
    KeyContent after = null;
    if (next != null && next.key().equals(key)) {
      after = KeyContent.of(next);
      advance();
    }
    onKey.accept(key, before);
    if (after == null || before.lease() != after.lease() || !before.isSameAs(after)) {
      each.accept(new KeyDifference(key, before, after));
    }
  }

  /** Reports the later state's rows before {@code end} as added; null: all that are left. */
  private void addUntil(@Nullable Key end) {
    while (next != null && (end == null || next.key().compareTo(end) < 0)) {
      Row added = next;
      onKey.accept(added.key(), null);
      each.accept(new KeyDifference(added.key(), null, KeyContent.of(added)));
      advance();
    }
  }

  private void advance() {
    next = rows.hasNext() ? rows.next() : null;
  }
}
