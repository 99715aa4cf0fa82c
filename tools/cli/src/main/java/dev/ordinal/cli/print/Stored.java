package dev.ordinal.cli.print;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.wire.PoolText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a row stores, without its key and its times. It comes from a store, a backup or a file.
 *
 * @param pool null unless the row is a pool or a name
 */
public record Stored(Content content, @Nullable Pool pool, List<Allocation> allocations) {
  public Stored {
    allocations = List.copyOf(allocations);
  }

  public static Stored of(Row row) {
    return new Stored(row.content(), row.isPool() ? row.pool() : null, row.allocations());
  }

  /** A value or a counter. */
  public static Stored of(Content content) {
    return new Stored(content, null, List.of());
  }

  /** A pool or a name, from the text that the store keeps. */
  public static Stored ofPool(String text) {
    Value value = Value.of(text);
    return new Stored(value, PoolText.parse(value), List.of());
  }

  /** Null for a deletion. */
  public static @Nullable Stored after(Change change) {
    return change.row() == null ? null : of(change.row());
  }

  /** Whether it is a value, which alone can have allocations and expire. */
  public boolean isValue() {
    return pool == null && content instanceof Value;
  }

  /** The same value with other allocations. */
  public Stored holding(List<Allocation> held) {
    return new Stored(content, null, held);
  }
}
