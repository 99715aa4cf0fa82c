package dev.ordinal.chaos.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the journal says of one order ID.
 *
 * @param id of the transaction; {@link #ENDED} if nobody sent one
 * @param effects ascending by key
 */
public record JournalEntry(long order, String id, List<Effect> effects) {
  /** In the place of an ID: the store itself deleted what had come to its end. */
  public static final String ENDED = "";

  /** In the place of an ID: the transaction has none, like those of the placer. */
  public static final String UNSIGNED = "?";

  /** The ID of all transactions of greedy neighbours and probes. A history omits their keys. */
  public static final String NEIGHBOUR = "neighbour";

  public JournalEntry {
    effects = List.copyOf(effects);
  }

  /** This entry with only its effects in {@code ranges}. */
  public JournalEntry within(List<Range> ranges) {
    return new JournalEntry(
        order,
        id,
        effects.stream()
            .filter(effect -> ranges.stream().anyMatch(range -> range.contains(effect.key())))
            .toList());
  }

  /** What {@code key} holds since; null: it does not exist any more. */
  public record Effect(String key, @Nullable SeenContent content) {}
}
