/**
 * The journal is the state machine and its MVCC store. It is not the write-ahead log, which is
 * {@code consensus.log}.
 *
 * <p>This package is its API for the server. A {@link dev.ordinal.journal.Journal} applies the
 * slots that consensus has decided, stores the result, and serves reads and subscriptions. It does
 * not depend on consensus.
 */
@NullMarked
package dev.ordinal.journal;

import org.jspecify.annotations.NullMarked;
