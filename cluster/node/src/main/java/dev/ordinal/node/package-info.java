/** The verb {@code node}: one service for each machine of a cluster. */
@NullMarked
package dev.ordinal.node;

import org.jspecify.annotations.NullMarked;
