/**
 * Decides what the streams of etcd's Watch service are sent, and when. PURE.
 *
 * <p>No event is queued. {@code WatchSet} looks at each new record once, and marks the revisions
 * that each matching {@code Watch} is owed. When a client can take more, its {@code WatchStream}
 * reads these revisions from the journal. So a slow reader, and a watch that starts in the past,
 * only have a longer range of revisions to read.
 */
@NullMarked
package dev.ordinal.server.etcd.watch.plan;

import org.jspecify.annotations.NullMarked;
