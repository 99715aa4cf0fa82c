/** The programs of a cluster in one process. */
@NullMarked
package dev.ordinal.node.programs;

import org.jspecify.annotations.NullMarked;
