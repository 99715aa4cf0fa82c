package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: changes accumulate until a write can start, and are then written as one group.
 * Groups are numbered consecutively and become durable in order. At most {@link
 * Settings#GROUPS_MAX} are in flight.
 */
final class GroupCommit {
  /** The first slot of a group that appends nothing. */
  private static final long NOWHERE = Long.MAX_VALUE;

  /**
   * A write in flight, and the durable state once it completes.
   *
   * @param from the first slot that it appends
   */
  private record Open(long group, long startTick, long from, Durable durable) {}

  private final Outbox outbox;
  private final Ticks ticks;
  private final ArrayDeque<Open> open = new ArrayDeque<>();

  /** The changes for the next write. */
  private List<LogChange> gathered = new ArrayList<>();

  /** The first slot that these append. */
  private long gatheredFrom = NOWHERE;

  /** The number of the last group whose write has started. */
  private long started;

  /**
   * The decided slot that this process last wrote. It starts at 0, so the first write always
   * records it. The slot found at the start may have come from the state machine, which can be
   * lost, and the bound on the tail (rule R7) must hold without it.
   */
  private long recordedDecided;

  /** How long the last completed write took, including its wait for the one before. */
  private long lastWriteTicks;

  /** Continues after group {@code durable}. */
  GroupCommit(Outbox outbox, Ticks ticks, long durable) {
    this.outbox = outbox;
    this.ticks = ticks;
    this.started = durable;
  }

  void add(LogChange change) {
    gathered.add(change);
    if (change instanceof LogChange.Append(LoggedEntry logged)) {
      gatheredFrom = Math.min(gatheredFrom, logged.slot());
    }
  }

  /** The group that contains the latest change. A message about that change must wait for it. */
  long current() {
    if (!gathered.isEmpty()) {
      return started + 1;
    }
    return open.isEmpty() ? Action.NO_WRITE : started;
  }

  /** The group that writes the current entry at {@code slot}; NO_WRITE if the entry is durable. */
  long holding(long slot) {
    if (gatheredFrom <= slot) {
      return started + 1;
    }
    long group = Action.NO_WRITE;
    for (Open write : open) {
      if (write.from() <= slot) {
        group = write.group();
      }
    }
    return group;
  }

  boolean mayStart() {
    return open.size() < Settings.GROUPS_MAX;
  }

  /** Whether everything so far is durable. */
  boolean isAllDurable() {
    return gathered.isEmpty() && open.isEmpty();
  }

  boolean isDurable(long group) {
    return open.isEmpty() ? group <= started : group < open.getFirst().group();
  }

  int openCount() {
    return open.size();
  }

  /**
   * Starts writing the accumulated changes, if there are any and a write can start. {@code durable}
   * is the state once they are on disk. The write also records {@code decided}.
   */
  void start(Durable durable, long decided) {
    if (gathered.isEmpty() || !mayStart()) {
      return;
    }
    if (decided > recordedDecided) {
      recordedDecided = decided;
      gathered.add(new LogChange.SetDecided(decided));
    }
    started++;
    outbox.persist(started, gathered);
    open.addLast(new Open(started, ticks.now(), gatheredFrom, durable));
    gathered = new ArrayList<>();
    gatheredFrom = NOWHERE;
  }

  /**
   * Records that {@code group} is durable and returns the new durable state; null if already known.
   */
  @Nullable Durable persisted(long group) {
    InvariantViolation.check(group <= started, "persisted group ≤ started group", group, started);
    Durable newest = null;
    while (!open.isEmpty() && open.getFirst().group() <= group) {
      Open done = open.removeFirst();
      newest = done.durable();
      lastWriteTicks = ticks.now() - done.startTick();
    }
    return newest;
  }

  /** How long the last completed write took; 0 if there was none. */
  long lastWriteTicks() {
    return lastWriteTicks;
  }

  /** The age in ticks of the oldest write in flight; 0 if there is none. */
  long oldestAge() {
    return open.isEmpty() ? 0 : ticks.now() - open.getFirst().startTick();
  }
}
