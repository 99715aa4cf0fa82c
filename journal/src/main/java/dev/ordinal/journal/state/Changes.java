package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.JournalRecord;
import java.util.List;
import java.util.Map;

/**
 * The changes of one slot. They are written atomically, in slot order.
 *
 * @param head the state's head after the slot
 * @param records of the slot's committed transactions, ascending; their effects are the new
 *     versions of their keys
 * @param sessions changes to apply in this order
 * @param leases changes to apply in this order
 * @param expiries for each changed entry of that index, whether it was added
 */
public record Changes(
    Head head,
    List<JournalRecord> records,
    List<SessionChange> sessions,
    List<LeaseChange> leases,
    Map<Expiry, Boolean> expiries) {
  public Changes {
    records = List.copyOf(records);
    sessions = List.copyOf(sessions);
    leases = List.copyOf(leases);
  }
}
