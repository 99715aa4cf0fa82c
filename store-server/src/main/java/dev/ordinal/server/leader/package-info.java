/**
 * The leader's background tasks: feature level, retention floor, first administrator, and the
 * admission and replacement of nodes.
 */
@NullMarked
package dev.ordinal.server.leader;

import org.jspecify.annotations.NullMarked;
