package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects items about rows within a bound on memory, so that one lookup serves many. */
public final class RowBatches<T> {
  private static final int ITEMS_MAX = 2048;
  private static final int BYTES_MAX = 4 << 20;

  private final Consumer<List<T>> each;
  private final List<T> items = new ArrayList<>();
  private long bytes;

  public RowBatches(Consumer<List<T>> each) {
    this.each = each;
  }

  /** {@code item} holds {@code key} and {@code contents}. */
  public void add(T item, Key key, @Nullable KeyContent... contents) {
    items.add(item);
    bytes += key.toBytes().length;
    for (KeyContent side : contents) {
      bytes += side == null ? 0 : KeyWrite.size(side.content());
    }
    if (items.size() == ITEMS_MAX || bytes >= BYTES_MAX) {
      flush();
    }
  }

  public void flush() {
    each.accept(List.copyOf(items));
    items.clear();
    bytes = 0;
  }
}
