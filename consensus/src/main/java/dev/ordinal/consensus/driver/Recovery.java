package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.log.LogStore;
import java.util.List;

/**
 * Crash recovery: replays the log into the state machine before the core starts. The state machine
 * may lag, because it rarely flushes. It gets only durable entries ({@link
 * dev.ordinal.consensus.core.Action.Apply}), so a state ahead of the log means that the log has
 * lost entries.
 */
public final class Recovery {
  private static final long CHUNK_BYTES = 4 << 20;

  private final LogStore log;
  private final Applier applier;

  public Recovery(LogStore log, Applier applier) {
    this.log = log;
    this.applier = applier;
  }

  /**
   * Replays the log and returns the state to start from. It replays only through the decided slot
   * recorded on disk, which lags. Later entries stay in the tail, even if clients got their
   * outcomes, and are applied once a leader decides them again.
   *
   * @throws StateMismatch if log and state machine do not belong together
   */
  public RecoveredState run(RecoveredState recovered) {
    LogPoint applied = applier.applied();
    requireSameHistory(applied, recovered);
    if (applied.slot() > recovered.decided()) {
      return decidedThrough(applied, recovered);
    }
    replay(applied, recovered);
    return recovered;
  }

  private void replay(LogPoint applied, RecoveredState recovered) {
    long next = applied.slot() + 1;
    while (next <= recovered.decided()) {
      List<LoggedEntry> chunk = log.read(next, recovered.decided(), CHUNK_BYTES);
      for (LoggedEntry logged : chunk) {
        applier.apply(logged, List.of());
      }
      next += chunk.size();
    }
  }

  private void requireSameHistory(LogPoint applied, RecoveredState recovered) {
    long base = log.base().slot();
    long last = recovered.decided() + recovered.tail().size();
    if (applied.slot() < base) {
      throw new StateMismatch(
          StateMismatch.Lost.STATE,
          "the state machine is at slot %d, but the log is compacted through slot %d"
              .formatted(applied.slot(), base));
    }
    if (applied.slot() > last) {
      throw new StateMismatch(
          StateMismatch.Lost.LOG,
          "the state machine is at slot %d, the log ends at slot %d: it has lost what was durable"
              .formatted(applied.slot(), last));
    }
    EntryHash logged = hashThrough(applied.slot(), recovered);
    if (!logged.equals(applied.hash())) {
      throw new StateMismatch(
          StateMismatch.Lost.LOG,
          "state and log are of different histories: at slot %d the log has hash %s, the state %s"
              .formatted(applied.slot(), logged, applied.hash()));
    }
  }

  private EntryHash hashThrough(long slot, RecoveredState recovered) {
    if (slot > recovered.decided()) {
      return recovered.tail().get(Math.toIntExact(slot - recovered.decided() - 1)).hash();
    }
    if (slot == recovered.decided()) {
      return recovered.decidedHash();
    }
    LogPoint base = log.base();
    return slot == base.slot() ? base.hash() : log.read(slot, slot, 0).getFirst().hash();
  }

  /** Applied slots are decided, even if the decided slot on disk is lower. */
  private static RecoveredState decidedThrough(LogPoint applied, RecoveredState recovered) {
    List<LoggedEntry> tail =
        recovered.tail().stream().filter(logged -> logged.slot() > applied.slot()).toList();
    return new RecoveredState(
        recovered.writeGroup(),
        recovered.promised(),
        recovered.accepted(),
        recovered.range(),
        recovered.extent(),
        applied.slot(),
        applied.hash(),
        tail);
  }
}
