package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.JournalEntry.Effect;
import dev.ordinal.journal.transaction.Reserved;

/** Rows that no client of a run writes: who may do what, and whose a lease is. */
final class StoreRows {
  private static final String OWNERS = Reserved.PREFIX + "lease/";

  /** Between the owner and the lease. */
  private static final char OWNER_END = '\u001f';

  private StoreRows() {}

  /** Whether {@code entry} changes rules alone, or says whose one lease is. */
  static boolean make(JournalEntry entry) {
    boolean owns =
        entry.effects().size() == 1
            && lease(entry.effects().getFirst().key()) != 0
            && new SeenContent.Text("").equals(entry.effects().getFirst().content());
    return owns
        || (!entry.effects().isEmpty()
            && entry.effects().stream()
                .map(Effect::key)
                .allMatch(
                    key -> key.startsWith(Reserved.RULE_PREFIX) || key.equals(Reserved.REVOKED)));
  }

  /** The lease whose owner {@code key} names, and with which it ends; 0: it names none. */
  static long lease(String key) {
    return key.startsWith(OWNERS)
        ? Long.parseLong(key.substring(key.lastIndexOf(OWNER_END) + 1))
        : 0;
  }
}
