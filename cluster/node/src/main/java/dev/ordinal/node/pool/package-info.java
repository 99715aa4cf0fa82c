/** The files in which the operator describes machine pools, and the commands in them. */
@NullMarked
package dev.ordinal.node.pool;

import org.jspecify.annotations.NullMarked;
