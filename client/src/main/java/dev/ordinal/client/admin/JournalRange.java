package dev.ordinal.client.admin;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import java.util.List;

/**
 * A finite part of the journal: the records after {@code after}, through {@code through}.
 *
 * @param prefixes selects records and changes as in {@link OrdinalClient#subscribe}; empty: all
 */
public record JournalRange(OrderId after, OrderId through, List<Key> prefixes) {
  public JournalRange {
    prefixes = List.copyOf(prefixes);
  }
}
