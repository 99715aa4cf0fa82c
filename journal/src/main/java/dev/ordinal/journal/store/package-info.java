/**
 * The multi-version (MVCC) state of a replica: a write-back buffer, an index and a cache in front
 * of RocksDB. {@link dev.ordinal.journal.saving.SavePolicy} decides when the buffer is written, and
 * docs/internals/storage.md explains the design. Nothing here validates transactions.
 *
 * <h2>The tables of keys</h2>
 *
 * <pre>
 *   table            holds                    written by      read by  invalidated
 *   ---------------  -----------------------  --------------  -------  --------------------------
 * 1 WriteSet         uncommitted writes       apply thread    apply    when the transaction ends
 * 2 SlotView         commits of this slot     apply thread    apply    when the slot ends
 * 3 DirtyKeys        all versions since the   apply thread    any      after a checkpoint has
 *     (two of them)  last checkpoint                                   written them
 * 4 VersionIndex     newest versions of 5,    checkpoints,    any      by a checkpoint; evicted
 *                    without values           misses, loader           when it is full
 * 5 RocksDB          newest and superseded    the holder of   any      by garbage collection,
 *                    versions                 the write lock           below the floor
 * 6 ModificationLog  order ID of each write   apply thread    apply,   when the horizon passes
 *                    after the horizon                        precheck
 * </pre>
 *
 * <h2>The order of lookups</h2>
 *
 * <pre>
 *   guards and operations, while applying   1, 2, 3, 4, 5   the first hit wins
 *   range deletions, while applying         1, 2, 3, 5      merged in key order
 *   conflict checks                         6               a miss means "unchanged"
 *   a client's read of a key                3, 4, 5         the first that is old enough
 *   a client's scan                         3, 5            merged in key order
 * </pre>
 *
 * <p>While applying, a lookup asks the {@code PoolCache} between tables 1 and 2. That has only the
 * newest versions of pools, and follows every commit.
 *
 * <p>{@link WriteBuffer} has the two instances of table 3. The active one takes new slots and is
 * searched first. The sealed one is being written by a checkpoint.
 *
 * <p>These lookups give a row. If that is a reference and the value is wanted, {@link KeyReader}
 * asks the {@link ValueCache} and then a {@link ValueReader}.
 *
 * <h2>Why a read never sees a stale version</h2>
 *
 * <p>Readers do not take the write lock. They rely on the order of a checkpoint's steps:
 *
 * <ol>
 *   <li>It writes the superseded versions, and puts the newest ones into the index.
 *   <li>It writes the newest versions. A reader that finds one too new will find the older one.
 *   <li>It drops the sealed dirty keys. A reader that misses them finds the new rows.
 * </ol>
 *
 * <p>The dirty keys get a slot's versions before the head shows that slot. A value is always asked
 * for by the order ID that wrote it, so a wrong one cannot be found.
 *
 * <h2>Why a value is never lost</h2>
 *
 * <ol>
 *   <li>A checkpoint follows the save of its records, so a reference has its record.
 *   <li>The {@link ValueMover} reads only collected records. So it skips or deletes only values
 *       that were superseded before the oldest readable snapshot.
 *   <li>It writes values atomically with the order ID that it has reached.
 *   <li>Records are dropped only through that order ID, and only after a flush.
 * </ol>
 */
@NullMarked
package dev.ordinal.journal.store;

import org.jspecify.annotations.NullMarked;
