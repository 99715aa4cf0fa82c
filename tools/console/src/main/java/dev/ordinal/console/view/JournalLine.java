package dev.ordinal.console.view;

import dev.ordinal.client.JournalRecord;
import java.util.List;

/**
 * A transaction in the list of the journal.
 *
 * @param keys the first of the keys that it changed
 */
public record JournalLine(long order, Authorship by, int changes, List<String> keys) {
  private static final int KEYS_MAX = 3;

  public static JournalLine of(JournalRecord record, Authorship by) {
    return new JournalLine(
        record.order().value(),
        by,
        record.changes().size(),
        record.changes().stream()
            .limit(KEYS_MAX)
            .map(change -> KeyNames.of(change.key()))
            .toList());
  }
}
