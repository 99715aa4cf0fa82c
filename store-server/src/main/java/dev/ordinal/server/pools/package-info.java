/**
 * Builds the updates that a watch of resource pools is sent. It has no threads and does no I/O.
 *
 * <p>No change is queued. A {@code PoolTable} has the newest state of each pool, and the order ID
 * of its last change. A watch has only its position, so a slow one costs no memory and gets no more
 * than one state of each pool.
 */
@NullMarked
package dev.ordinal.server.pools;

import org.jspecify.annotations.NullMarked;
