/**
 * {@code StoreApi}: the interface between the store and its client-facing protocols. The gRPC
 * services in {@code rpc} use it. A new protocol needs this package, {@code auth} for its callers,
 * and {@code error}.
 */
@NullMarked
package dev.ordinal.server.api;

import org.jspecify.annotations.NullMarked;
