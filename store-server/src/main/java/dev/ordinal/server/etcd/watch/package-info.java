/**
 * etcd's Watch service. One thread, {@code WatchLoop}, follows the journal and serves all streams.
 * The package {@code plan} decides what they are sent. store-server/README.md explains it.
 */
@NullMarked
package dev.ordinal.server.etcd.watch;

import org.jspecify.annotations.NullMarked;
