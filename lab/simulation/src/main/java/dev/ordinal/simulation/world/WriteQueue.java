package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one member on their way to its disk, one after the other. A crash keeps a prefix of
 * what is under way: groups are atomic and ordered, as in a write-ahead log.
 */
final class WriteQueue {
  private static final int SYNCS_PER_MARK = 10;

  private final WorldContext context;
  private final Chance chance;
  private final VirtualDisk disk;
  private final ArrayDeque<Action.Persist> waiting = new ArrayDeque<>();
  private @Nullable ReplicaProcess writer;
  private int epoch;
  private boolean failsNext;
  private long slowUntil;

  /** How long each sync takes from now on; 0: as the conditions say. */
  private long lastingSync;

  private long markSynced;

  WriteQueue(WorldContext context, Chance chance, VirtualDisk disk) {
    this.context = context;
    this.chance = chance;
    this.disk = disk;
  }

  void open(ReplicaProcess opened) {
    writer = opened;
  }

  /** How many of the writes under way are durable if the process ends now. */
  int drawSurvivors() {
    return chance.oneIn(3) ? waiting.size() : chance.between(0, waiting.size());
  }

  /** Ends the process. Of the writes under way, the first {@code kept} are durable. */
  void crash(int kept) {
    epoch++;
    writer = null;
    context.rarePaths().ended(disk.number(), waiting.size(), kept);
    for (int i = 0; i < kept && !waiting.isEmpty(); i++) {
      Action.Persist persist = waiting.remove();
      disk.write(persist.writeGroup(), persist.changes());
    }
    waiting.clear();
  }

  void slowDown(long until) {
    slowUntil = until;
  }

  /** From now on, each sync takes about {@code sync}, and never longer. */
  void slowDownForGood(long sync) {
    lastingSync = sync;
  }

  void failNext() {
    failsNext = true;
  }

  /** Forgets what {@link #slowDown} and {@link #failNext} have planned. */
  void calmDown() {
    failsNext = false;
    slowUntil = 0;
  }

  void write(Action.Persist persist) {
    waiting.add(persist);
    ReplicaProcess told = writer;
    if (told == null || told.endsBeforeStep()) {
      return;
    }
    if (conditions().fused()) {
      complete();
    } else if (waiting.size() == 1) {
      startNext();
    }
  }

  private void startNext() {
    int started = epoch;
    context.after(
        syncTime() + context.application().writeTime(bytesOfNextWrite()),
        () -> {
          if (started == epoch) {
            complete();
          }
        });
  }

  private long bytesOfNextWrite() {
    long bytes = 0;
    for (LogChange change : waiting.element().changes()) {
      bytes += change instanceof LogChange.Append(var logged) ? logged.entry().plainLength() : 0;
    }
    return bytes;
  }

  private long syncTime() {
    if (lastingSync > 0) {
      return syncsOfNextWrite() * chance.between(lastingSync * 9 / 10, lastingSync);
    }
    long time = context.delay(chance, conditions().syncMax());
    return Math.max(time, slowUntil - context.now());
  }

  /** The real log also syncs its mark, with each new promise and at intervals. */
  private int syncsOfNextWrite() {
    boolean promises =
        waiting.element().changes().stream()
            .anyMatch(change ->
                change instanceof LogChange.SetBallots(Ballot promised, Ballot _)
                    && !promised.equals(disk.facts().promised()));
    long interval = Math.max(1_000 * Conditions.MILLISECOND, SYNCS_PER_MARK * lastingSync);
    if (!promises && context.now() - markSynced < interval) {
      return 1;
    }
    markSynced = context.now();
    return 2;
  }

  private void complete() {
    ReplicaProcess told = writer;
    if (told == null) {
      return;
    }
    if (failsNext) {
      failsNext = false;
      told.failed();
      return;
    }
    if (told.endsBeforeStep()) {
      return;
    }
    Action.Persist persist = waiting.remove();
    disk.write(persist.writeGroup(), persist.changes());
    told.durable(persist.writeGroup());
    if (told.endsBeforeStep()) {
      return;
    }
    report(told, persist.writeGroup());
    if (!waiting.isEmpty()) {
      startNext();
    }
  }

  private void report(ReplicaProcess told, long group) {
    if (conditions().fused()) {
      told.reported(group);
      return;
    }
    int started = epoch;
    context.after(
        context.delay(chance, conditions().reportMax()),
        () -> {
          if (started == epoch) {
            told.reported(group);
          }
        });
  }

  private Conditions.Storage conditions() {
    return context.conditions().storage();
  }
}
