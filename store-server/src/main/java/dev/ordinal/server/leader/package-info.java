/**
 * The leader's background tasks: feature level, retention floor, first administrator, the admission
 * and replacement of nodes, and the hand-over before a stop.
 */
@NullMarked
package dev.ordinal.server.leader;

import org.jspecify.annotations.NullMarked;
