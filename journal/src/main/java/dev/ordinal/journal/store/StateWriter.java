package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.saving.SavePolicy;
import dev.ordinal.journal.saving.SavePolicy.Action;
import dev.ordinal.journal.saving.SavePolicy.Trigger;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Key;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds applied slots in memory, and makes all changes to the database: it saves, writes
 * checkpoints, flushes, and drops the past. One thread calls {@link #write}, any the others.
 */
final class StateWriter {
  /** A write of superseded versions takes about this fraction of a full checkpoint. */
  private static final int PIECES = 12;

  /** A generation takes at most this fraction of the quota. */
  private static final int QUOTA_GENERATIONS = 16;

  private final StateDatabase database;
  private final Format4Cleaner former;
  private final SavePolicy policy;
  private final Consumer<Key> checkpointed;

  /** Held by who changes the database. Fair, since one after the other may want it for long. */
  private final ReentrantLock saving = new ReentrantLock(true);

  private volatile Generations generations;

  /** Where the last generation began. Changed with {@link #saving} held. */
  private volatile Head generationStart;

  private volatile long generationBytesMax = Generation.BYTES_MAX;

  /** Guarded by {@link #saving}. */
  private boolean flushedSinceCheckpoint = true;

  /** That of the database. */
  private volatile Head saved;

  private volatile WriteBuffer unsaved = new WriteBuffer(new Delta(), new DirtyKeys());

  /** What readers may name. */
  private volatile Head head;

  /** Of the first change that failed half-way: nothing is changed after it. */
  private volatile @Nullable Throwable failure;

  /** Through which order ID files were dropped. Used by the thread that flushes. */
  private long droppedThrough;

  /** Whether the files of format 4 were dropped. Used by the thread that flushes. */
  private boolean droppedFormer;

  private final LongAdder removed = new LongAdder();
  private volatile long longestWaitNanos;

  /**
   * {@code checkpointed} hears of each key after a checkpoint has written it, and before it leaves
   * the changed keys.
   */
  StateWriter(StateDatabase database, SavePolicy policy, Consumer<Key> checkpointed) {
    this.checkpointed = checkpointed;
    this.policy = policy;
    this.database = database;
    this.former = new Format4Cleaner(database);
    this.head = MetaBytes.head(StateDirectory.required(database, MetaBytes.HEAD_ROW));
    this.generationStart = head;
    this.saved = head;
    this.generations =
        Generations.decode(
            StateDirectory.required(database, MetaBytes.GENERATIONS_ROW), head.order().order());
    requireDispensable(generations.collectedThrough());
  }

  /** Verdicts need what is after the horizon, readers what is after the floor. */
  private void requireDispensable(long through) {
    Head present = head;
    long highest = Math.min(present.retention().floor(), present.horizon().order());
    if (through > highest) {
      throw new IllegalStateException(
          "order ID %d is not to be collected: the floor is %d, the horizon %d"
              .formatted(through, present.retention().floor(), present.horizon().order()));
    }
  }

  Head head() {
    return head;
  }

  WriteBuffer unsaved() {
    return unsaved;
  }

  Generations generations() {
    return generations;
  }

  /** See {@link RowStateStore#fitTo}. */
  void fitTo(long quotaBytes) {
    generationBytesMax = Math.clamp(quotaBytes / QUOTA_GENERATIONS, 1L << 20, Generation.BYTES_MAX);
  }

  /** Takes in a slot; {@code addVersions} calls {@link #add} for each of its effects. */
  void write(Changes changes, Runnable addVersions) {
    GapCheck.require(head, changes);
    if (policy.needsBackpressure(unsaved.bytes())) {
      long began = System.nanoTime();
      writeBack(Trigger.BACKPRESSURE);
      longestWaitNanos = Math.max(longestWaitNanos, System.nanoTime() - began);
    }
    synchronized (this) {
      change(() -> {
        unsaved.delta().add(changes);
        addVersions.run();
        head = changes.head();
      });
    }
  }

  /** See {@link DirtyKeys#add}. */
  void add(Effect effect, long order, Function<Key, Version> newest) {
    long checkpointBytes = policy.checkpointBytes();
    unsaved.keys().add(effect, order, newest, checkpointBytes + checkpointBytes / 3);
  }

  /** Whether every change so far was made. */
  boolean isSound() {
    return failure == null;
  }

  private void change(Runnable step) {
    requireSound();
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      failure = e;
      throw e;
    }
  }

  private void requireSound() {
    switch (failure) {
      case null -> {}
      case StorageFailure disk -> throw disk;
      case Throwable other ->
          throw new IllegalStateException("the state is not changed after a failure", other);
    }
  }

  /** Changes the database. */
  private void exclusively(Runnable step) {
    saving.lock();
    try {
      change(step);
    } finally {
      saving.unlock();
    }
  }

  /** Saves or checkpoints, if the policy says so for {@code trigger}. Returns when that is done. */
  void writeBack(Trigger trigger) {
    exclusively(() -> sealAndWrite(trigger));
  }

  private void sealAndWrite(Trigger trigger) {
    Head through;
    Action action;
    synchronized (this) {
      requireSound(); // a slot may have failed half-way meanwhile
      through = head;
      action = policy.next(trigger, measure());
      if (action == Action.NOTHING) {
        return;
      }
      unsaved = unsaved.sealed(action == Action.CHECKPOINT);
    }
    writeSealed(through, action == Action.CHECKPOINT);
  }

  /** The input of the policy. The caller holds both locks. */
  private SavePolicy.Unsaved measure() {
    SavePolicy.Dirty dirty =
        new SavePolicy.Dirty(
            head.order().order() - generations.writtenThrough(),
            unsaved.keys().bytes(),
            unsaved.keys().tombstones(),
            generations.isLastFull(generationStart, head, generationBytesMax),
            flushedSinceCheckpoint);
    return new SavePolicy.Unsaved(
        head.slot().slot() - saved.slot().slot(), unsaved.delta().bytes(), dirty);
  }

  private void writeSealed(Head through, boolean checkpoint) {
    WriteBuffer present = unsaved;
    RowBatch rows = new RowBatch();
    present.sealedDelta().putInto(rows);
    FeatureLevel level = through.settings().level();
    if (level != saved.settings().level()) {
      // The format rises in the same write as the head that needs it.
      StateOwner owner = MetaBytes.owner(StateDirectory.required(database, MetaBytes.OWNER_ROW));
      rows.put(StateFamily.META, MetaBytes.OWNER_ROW, MetaBytes.encode(owner, level));
    }
    database.write(rows.put(StateFamily.META, MetaBytes.HEAD_ROW, MetaBytes.encode(through)));
    saved = through;
    if (checkpoint) {
      writeCheckpoint(present.sealedKeys());
    }
    unsaved = new WriteBuffer(present.delta(), present.keys());
  }

  private void writeCheckpoint(DirtyKeys keys) {
    keys.writeSuperseded(generations, database, policy.checkpointBytes() / PIECES);
    long order = saved.order().order();
    Generations after = generations.writing(order, keys.removable());
    if (after.isLastFull(generationStart, saved, generationBytesMax)) {
      after = after.beginning(order + 1);
      generationStart = saved;
    }
    generations = after;
    database.write(keys.newest().put(StateFamily.META, MetaBytes.GENERATIONS_ROW, after.encode()));
    keys.forEach(checkpointed);
    flushedSinceCheckpoint = false;
  }

  /** See {@link StateStore#flush}. */
  long flush() {
    exclusively(() -> {
      sealAndWrite(Trigger.FLUSH);
      flushedSinceCheckpoint = true;
    });
    long slot;
    Generations written;
    saving.lock();
    try {
      slot = saved.slot().slot();
      written = generations;
    } finally {
      saving.unlock();
    }
    change(() -> {
      database.flush();
      dropFiles(written);
    });
    return slot;
  }

  /**
   * Drops the files that hold nothing but what {@code durable} says is gone. Files go at once and
   * for good: a crash would else bring back a state whose past is missing.
   */
  private void dropFiles(Generations durable) {
    long through = durable.collectedThrough();
    if (through > droppedThrough) {
      byte[] first = JournalRows.key(0);
      database.dropFiles(StateFamily.JOURNAL, first, JournalRows.key(through));
      database.dropFiles(StateFamily.SUPERSEDED, first, SupersededRow.end(through));
      droppedThrough = through;
    }
    if (durable.formerThrough() == 0 && !droppedFormer) {
      database.dropFiles(StateFamily.HISTORY, Format4Cleaner.FIRST, Format4Cleaner.END);
      droppedFormer = true;
    }
  }

  /** See {@link StateStore#collect}. */
  boolean collect(long through) {
    requireDispensable(through);
    List<byte[]> formerDeletions = former.nextDeletions(generations);
    saving.lock();
    try {
      writeBack(generations.hasRemovable(through) ? Trigger.GARBAGE_COLLECTION : Trigger.TIMER);
      Generations before = generations;
      Generations after = before.without(through);
      RowBatch rows = new RowBatch();
      if (former.remove(formerDeletions, before, rows)) {
        after = after.withoutFormer();
      }
      if (after.equals(before) && formerDeletions.isEmpty()) {
        return false;
      }
      generations = after;
      rows.put(StateFamily.META, MetaBytes.GENERATIONS_ROW, after.encode());
      change(() -> database.write(rows));
      removed.add(before.removedUntil(after));
      return true;
    } finally {
      saving.unlock();
    }
  }

  CollectionFigures collection() {
    return new CollectionFigures(generations.collectedThrough(), removed.sum(), longestWaitNanos);
  }
}
