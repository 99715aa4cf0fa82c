package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.driver.Recovery;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.Journal;

/** Replays the log into a journal while no replica runs. */
public final class LogReplay {
  private LogReplay() {}

  /** Applies all decided slots of {@code log}, whose opened state is {@code recovered}. */
  public static void run(Journal journal, LogStore log, RecoveredState recovered) {
    AppliedPosition progress = new AppliedPosition(journal.head());
    RecoveredState _ =
        new Recovery(
                log,
                new JournalApplier(journal, new Tickets(), progress, new CommitCounters(), _ -> {}))
            .run(recovered);
  }
}
