package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.backup.LeaseReplay;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.store.StateStore;
import java.util.List;
import java.util.Objects;

/** Rebuilds leases and settings from side effects alone, and compares them with the store's. */
final class FollowingBackup {
  private final RecordChain chain;
  private final LeaseReplay leases = new LeaseReplay(0);
  private Interlude.Settings settings;
  private long sentSlot = -1;

  FollowingBackup(Head start) {
    chain = new RecordChain(start.order().order(), start.order().digest());
    settings = new Interlude.Settings(start.settings(), start.retention());
  }

  /** Takes the new records. With {@code catchesUp} it also takes what followed them, and checks. */
  void follow(StateStore store, StateMachine machine, boolean catchesUp) {
    for (JournalRecord record : store.recordsAfter(chain.order(), Integer.MAX_VALUE)) {
      SideEffects side = Objects.requireNonNull(record.side());
      chain.add(record);
      apply(side.before());
      leases.apply(side.leases(), side.ties());
      sentSlot = -1;
    }
    if (catchesUp) {
      LatestInterlude latest = machine.interludeAfter(sentSlot);
      apply(latest.changes());
      sentSlot = latest.slot();
      Head head = store.head();
      assertThat(settings).isEqualTo(new Interlude.Settings(head.settings(), head.retention()));
      assertThat(kept(leases.images(head.clock().millis())))
          .as("leases of a backup at slot %d", sentSlot)
          .isEqualTo(kept(store.leases()));
      assertThat(leases.madeCount()).isEqualTo(head.leasesMade());
    }
  }

  private void apply(Interlude interlude) {
    leases.apply(interlude);
    settings = Objects.requireNonNullElse(interlude.settings(), settings);
  }

  private static List<List<Object>> kept(List<LeaseImage> images) {
    return images.stream()
        .map(lease -> List.<Object>of(lease.header().terms(), lease.keys(), lease.claims()))
        .toList();
  }
}
