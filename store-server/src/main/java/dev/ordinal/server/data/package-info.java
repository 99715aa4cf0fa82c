/** The data directory of a server: its identity, log and state, and their repair after damage. */
@NullMarked
package dev.ordinal.server.data;

import org.jspecify.annotations.NullMarked;
