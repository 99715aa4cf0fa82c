package dev.ordinal.console.source;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Timeline;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The history that a store holds.
 *
 * @param history {@link HistoryId#ANY} if the store has not told it
 * @param retained null if the store has not told it
 */
public record StoreContents(HistoryId history, Timeline.@Nullable Span retained) {
  static final StoreContents UNKNOWN = new StoreContents(HistoryId.ANY, null);

  /** Needs no leader. What the console itself may not read counts as absent. */
  static StoreContents read(OrdinalClient client) {
    Snapshot now = client.snapshot(Consistency.latest());
    return new StoreContents(
        unlessRefused(now::history, HistoryId.ANY),
        unlessRefused(
                () -> Optional.of(client.timeline().retained()), Optional.<Timeline.Span>empty())
            .orElse(null));
  }

  /** Returns {@code otherwise} if the caller lacks the right. */
  public static <T> T unlessRefused(Supplier<T> read, T otherwise) {
    try {
      return read.get();
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.REFUSED) {
        return otherwise;
      }
      throw e;
    }
  }
}
