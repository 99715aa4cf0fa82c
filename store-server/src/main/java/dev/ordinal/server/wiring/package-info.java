/** Starts, restarts and stops a server. {@code StoreServer} shows how its parts connect. */
@NullMarked
package dev.ordinal.server.wiring;

import org.jspecify.annotations.NullMarked;
