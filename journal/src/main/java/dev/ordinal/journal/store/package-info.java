/**
 * The multi-version (MVCC) state of a replica: a write-back buffer and two caches in front of
 * RocksDB. {@link dev.ordinal.journal.saving.SavePolicy} decides when the buffer is written, and
 * docs/internals/storage.md explains the design. Nothing here validates transactions.
 *
 * <h2>The tables of keys</h2>
 *
 * <pre>
 *   table            holds                    written by      read by  invalidated
 *   ---------------  -----------------------  --------------  -------  --------------------------
 * 1 Draft.writes     uncommitted writes       apply thread    apply    when the transaction ends
 * 2 SlotView         commits of this slot     apply thread    apply    when the slot ends
 * 3 ApplyCache       128 decoded versions     apply thread    apply    write-through; replaced on
 *     .decoded                                                         a hash collision
 * 4 ApplyCache       newest versions,         apply thread    apply    write-through; the oldest
 *     .segments      encoded                                           segment is evicted
 * 5 DirtyKeys        all versions since the   apply thread    any      after a checkpoint has
 *     (two of them)  last checkpoint                                   written them
 * 6 ReadCache        newest versions as of    readers, on a   readers  by a checkpoint, key by
 *                    the last checkpoint      miss                     key; evicted by size
 * 7 RocksDB          newest and superseded    the holder of   any      by garbage collection,
 *                    versions                 the write lock           below the floor
 * 8 ModificationLog  order ID of each write   apply thread    apply,   when the horizon passes
 *                    after the horizon                        precheck
 * </pre>
 *
 * <h2>The order of lookups</h2>
 *
 * <pre>
 *   guards and operations, while applying   1, 2, 3, 4, 5, 7   the first hit wins
 *   range deletions, while applying         1, 2, 5, 7         merged in key order
 *   conflict checks                         8                  a miss means "unchanged"
 *   a client's read of a key                5, 6, 7            if that version is too new: 5, 7
 *   a client's scan                         5, 7               merged in key order
 * </pre>
 *
 * <p>{@link WriteBuffer} has the two instances of table 5. The active one takes new slots and is
 * searched first. The sealed one is being written by a checkpoint.
 *
 * <h2>Why a read never sees a stale version</h2>
 *
 * <p>Readers do not take the write lock. They rely on the order of a checkpoint's steps:
 *
 * <ol>
 *   <li>It writes the superseded versions.
 *   <li>It writes the newest versions. A reader that finds one too new will find the older one.
 *   <li>It removes these keys from the {@link ReadCache}, where the dirty keys hid them so far.
 *   <li>It drops the sealed dirty keys. A reader that misses them finds the new rows.
 * </ol>
 *
 * <p>The {@link ApplyCache} needs no invalidation, because only its own thread creates versions.
 */
@NullMarked
package dev.ordinal.journal.store;

import org.jspecify.annotations.NullMarked;
