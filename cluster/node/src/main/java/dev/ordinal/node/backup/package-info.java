/** The backup that the servers keep of their cluster, and its restore. */
@NullMarked
package dev.ordinal.node.backup;

import org.jspecify.annotations.NullMarked;
