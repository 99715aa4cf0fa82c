/** Limits the size of requests while they arrive, before they are decoded. */
@NullMarked
package dev.ordinal.server.rpc.limit;

import org.jspecify.annotations.NullMarked;
