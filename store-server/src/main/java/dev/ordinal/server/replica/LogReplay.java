package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.Image;
import dev.ordinal.consensus.driver.Recovery;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.Journal;

/** Replays the log into a journal while no replica runs. */
public final class LogReplay {
  private LogReplay() {}

  /** Applies all decided slots of {@code log}, whose opened state is {@code image}. */
  public static void run(Journal journal, LogStore log, Image image) {
    AppliedPosition progress = new AppliedPosition(journal.head());
    Image _ =
        new Recovery(
                log,
                new JournalApplier(journal, new Tickets(), progress, new CommitCounters(), _ -> {}))
            .run(image);
  }
}
