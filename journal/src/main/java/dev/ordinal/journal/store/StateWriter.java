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
 * Owns the {@link WriteBuffer} and makes all changes to the database: saves, checkpoints, flushes
 * and garbage collection. {@link SavePolicy} decides what to write. Only the apply thread calls
 * {@link #write}. Any thread may call the other methods.
 *
 * <p>There are two locks. {@link #writeLock} serializes changes to the database, and may be held
 * during I/O. The monitor is taken second, and only to add a slot or to seal the buffer between two
 * slots. Readers take neither, and use the volatile fields.
 */
final class StateWriter {
  /** A checkpoint writes its superseded versions in about this many batches. */
  private static final int PIECES = 12;

  /** A generation takes at most this fraction of the quota. */
  private static final int QUOTA_GENERATIONS = 16;

  private final StateDatabase database;
  private final Format4Cleaner format4;
  private final SavePolicy policy;
  private final Consumer<Key> checkpointed;

  /** Serializes changes to the database. Fair, so that long writes starve no thread. */
  private final ReentrantLock writeLock = new ReentrantLock(true);

  private volatile Generations generations;

  /** The head when the last generation began. Changed under {@link #writeLock}. */
  private volatile Head generationStart;

  private volatile long generationBytesMax = Generation.BYTES_MAX;

  /** Guarded by {@link #writeLock}. */
  private boolean flushedSinceCheckpoint = true;

  /** The head in the database. It is never ahead of {@link #head}. */
  private volatile Head saved;

  private volatile WriteBuffer unsaved = new WriteBuffer(new Delta(), new DirtyKeys());

  /** The head after the last applied slot. Readers may read up to it. */
  private volatile Head head;

  /** The first failure of a change. The store is read-only after it. */
  private volatile @Nullable Throwable failure;

  /** The last order ID whose files were dropped. Flushing thread only. */
  private long droppedThrough;

  /** Whether the files of format 4 were dropped. Used by the thread that flushes. */
  private boolean droppedFormat4;

  private final LongAdder removed = new LongAdder();
  private volatile long longestWaitNanos;

  /**
   * Opens the state in {@code database}. {@code checkpointed} is called for each key that a
   * checkpoint has written, while the key is still dirty.
   */
  StateWriter(StateDatabase database, SavePolicy policy, Consumer<Key> checkpointed) {
    this.checkpointed = checkpointed;
    this.policy = policy;
    this.database = database;
    this.format4 = new Format4Cleaner(database);
    this.head = MetaBytes.head(StateDirectory.required(database, MetaBytes.HEAD_ROW));
    this.generationStart = head;
    this.saved = head;
    this.generations =
        Generations.decode(
            StateDirectory.required(database, MetaBytes.GENERATIONS_ROW), head.order().order());
    requireCollectable(generations.collectedThrough());
  }

  /** Validation needs the history after the horizon, and reads need that after the floor. */
  private void requireCollectable(long through) {
    Head present = head;
    long highest = Math.min(present.retention().floor(), present.horizon().order());
    if (through > highest) {
      throw new IllegalStateException(
          "cannot collect through order ID %d: the floor is %d and the horizon is %d"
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

  /** See {@link RowStateStore#limitGenerations}. */
  void limitGenerations(long quotaBytes) {
    generationBytesMax = Math.clamp(quotaBytes / QUOTA_GENERATIONS, 1L << 20, Generation.BYTES_MAX);
  }

  /**
   * Buffers a slot on the heap. If the buffer is full, it is written back first (backpressure).
   * {@code addVersions} must call {@link #add} for each of its effects.
   */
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

  /** Whether no change has failed. */
  boolean isHealthy() {
    return failure == null;
  }

  private void change(Runnable step) {
    requireHealthy();
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      failure = e;
      throw e;
    }
  }

  private void requireHealthy() {
    switch (failure) {
      case null -> {}
      case StorageFailure disk -> throw disk;
      case Throwable other ->
          throw new IllegalStateException("the state is read-only after an earlier failure", other);
    }
  }

  /** Runs a change of the database under the write lock. */
  private void exclusively(Runnable step) {
    writeLock.lock();
    try {
      change(step);
    } finally {
      writeLock.unlock();
    }
  }

  /** Saves or checkpoints, if the policy says so for {@code trigger}. Returns when that is done. */
  void writeBack(Trigger trigger) {
    exclusively(() -> sealAndWrite(trigger));
  }

  /** See {@link RowStateStore#saved}. The lock keeps the next save from changing the leases. */
  SavedState saved() {
    writeLock.lock();
    try {
      writeBack(Trigger.LISTING);
      return new SavedState(saved, LeaseBytes.images(database, LeaseBytes.headerRow(0), null));
    } finally {
      writeLock.unlock();
    }
  }

  private void sealAndWrite(Trigger trigger) {
    Head through;
    Action action;
    synchronized (this) {
      requireHealthy(); // a slot may have failed half-way meanwhile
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
    writeLock.lock();
    try {
      slot = saved.slot().slot();
      written = generations;
    } finally {
      writeLock.unlock();
    }
    change(() -> {
      database.flush();
      dropFiles(written);
    });
    return slot;
  }

  /**
   * Drops the files of the generations that {@code durable} no longer lists. This must follow the
   * flush: deleting a file is durable at once, so a crash could otherwise restore a list whose
   * files are gone.
   */
  private void dropFiles(Generations durable) {
    long through = durable.collectedThrough();
    if (through > droppedThrough) {
      byte[] first = JournalRows.key(0);
      database.dropFiles(StateFamily.JOURNAL, first, JournalRows.key(through));
      database.dropFiles(StateFamily.SUPERSEDED, first, SupersededRow.end(through));
      droppedThrough = through;
    }
    if (durable.format4Through() == 0 && !droppedFormat4) {
      database.dropFiles(StateFamily.HISTORY, Format4Cleaner.FIRST, Format4Cleaner.END);
      droppedFormat4 = true;
    }
  }

  /** The periodic save, and then garbage collection. See {@link StateStore#collect}. */
  boolean collect(long through) {
    requireCollectable(through);
    List<byte[]> tombstones = format4.nextDeletions(generations);
    writeLock.lock();
    try {
      periodicSave(through);
      Generations before = generations;
      Generations after = before.without(through);
      RowBatch rows = new RowBatch();
      if (format4.remove(tombstones, before, rows)) {
        after = after.withoutFormat4();
      }
      if (after.equals(before) && tombstones.isEmpty()) {
        return false;
      }
      generations = after;
      rows.put(StateFamily.META, MetaBytes.GENERATIONS_ROW, after.encode());
      change(() -> database.write(rows));
      removed.add(before.removedUntil(after));
      return true;
    } finally {
      writeLock.unlock();
    }
  }

  /** Saves or checkpoints if that is due. Dropping history always needs a save first. */
  private void periodicSave(long collectThrough) {
    boolean dropsHistory = generations.hasRemovable(collectThrough);
    writeBack(dropsHistory ? Trigger.GARBAGE_COLLECTION : Trigger.TIMER);
  }

  CollectionFigures collection() {
    return new CollectionFigures(generations.collectedThrough(), removed.sum(), longestWaitNanos);
  }
}
