package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.record.SideEffects.Terms;
import dev.ordinal.journal.record.SideEffects.Tie;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the changes of leases and settings since the last order ID, for the {@link SideEffects}
 * of the next record.
 *
 * <p>It is not stored. After a restart, or when it is full, it lists all leases and the settings
 * instead. So two replicas may describe one change differently, but both descriptions lead to the
 * same state.
 */
final class SideLog {
  private static final long NEVER = -1;

  private final Leases leases;
  private final int entriesMax;
  private Map<Long, Noted> byLease = new LinkedHashMap<>();
  private Interlude.Settings settings;

  /** The slot in which the settings last changed, if that was after the last order ID. */
  private long settingsSlot;

  /** The slot at which all leases were listed, if that was after the last order ID. */
  private long listingSlot;

  private record Noted(Terms terms, long slot) {}

  SideLog(Leases leases, Head head, int leasesMax) {
    this.leases = leases;
    this.entriesMax = 2 * leasesMax;
    this.settings = new Interlude.Settings(head.settings(), head.retention());
    this.settingsSlot = head.slot().slot();
    listAll(head.slot().slot());
  }

  private void listAll(long slot) {
    byLease = new LinkedHashMap<>();
    listingSlot = slot;
    note(leases.allTerms(), slot);
  }

  private void note(List<Terms> changed, long slot) {
    for (Terms terms : changed) {
      byLease.put(terms.id(), new Noted(terms, slot));
    }
  }

  /** Notes what the last command did to leases without committing a record. */
  void commandApplied(long slot) {
    note(leases.takeTerms(), slot);
    if (byLease.size() > entriesMax) {
      listAll(slot);
    }
  }

  /** Notes the settings of {@code head}, during the slot after its last one. */
  void settingsOf(Head head) {
    Interlude.Settings now = new Interlude.Settings(head.settings(), head.retention());
    if (!now.equals(settings)) {
      settings = now;
      settingsSlot = head.slot().slot() + 1;
    }
  }

  /** Returns the side effects of the record that is being committed, and starts afresh. */
  SideEffects committed() {
    Interlude before = after(NEVER);
    List<Terms> terms = leases.takeTerms();
    List<Tie> ties = leases.takeTies();
    if (!before.isEmpty()) {
      byLease = new LinkedHashMap<>();
      settingsSlot = NEVER;
      listingSlot = NEVER;
    } else if (terms.isEmpty() && ties.isEmpty()) {
      return SideEffects.NONE;
    }
    return new SideEffects(before, terms, ties);
  }

  /** The changes since the last order ID that were made after {@code slot}; -1 gives all. */
  Interlude after(long slot) {
    if (byLease.isEmpty() && settingsSlot <= slot && listingSlot <= slot) {
      return Interlude.NONE;
    }
    return new Interlude(
        byLease.values().stream().filter(each -> each.slot > slot).map(Noted::terms).toList(),
        listingSlot > slot,
        settingsSlot > slot ? settings : null);
  }
}
